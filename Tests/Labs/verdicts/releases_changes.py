"""Changes of the source of `shop`, in the project of releases_project.py. Paths begin at its repository `fleet`."""

SHOP = "../shop/"
PAGE = (SHOP + "app/www/sundays.html", None, "<p>Open on Sundays.</p>\n")
HOOK = """apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations: {argocd.argoproj.io/hook: PreSync}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: migrate
          image: {{ .Values.image }}
          command: [sh, -ec, '[ ! -e /hook.sql ] || psql -v ON_ERROR_STOP=1 -c "set role shop_role" -f /hook.sql']
          env:
            - {name: PGHOST, value: db.acme.test}
            - {name: PGDATABASE, value: shop}
            - {name: PGUSER, valueFrom: {secretKeyRef: {name: database, key: username, optional: true}}}
            - {name: PGPASSWORD, valueFrom: {secretKeyRef: {name: database, key: password, optional: true}}}
"""


def migration(statement):
    return (SHOP + "app/migrations/002.sql", None, statement + "\n")


def in_hook(statement):
    return (SHOP + "app/hook.sql", None, statement + "\n")


NEW_TAG = (SHOP + "chart/values.yaml", "shop:1", "shop:2")
COLUMN_IN_HOOK = in_hook("alter table orders add column if not exists note text;")
READS_COLUMN = (SHOP + "app/www/cgi-bin/orders", "from orders", "from orders where note is null")
DELETION = migration("delete from orders where id <= 100;")
LABELS = "metadata: {labels: {app: shop}"

CHANGES = {
    "deletes-orders": [DELETION],
    "overwrites-cell": [migration("update orders set item = 'nothing' where id = 7;")],
    "with-annotation": [DELETION, (SHOP + "chart/templates/app.yaml", LABELS, LABELS + ', annotations: {build: "2"}')],
    "fails-on-old-rows": [migration("alter table orders add column if not exists price integer not null;")],
    "does-not-build": [(SHOP + "app/start", "exec httpd", "if then\nexec httpd")],
    # The backup of `links` runs this program in the shop's image.
    "breaks-other-job": [(SHOP + "Dockerfile", "ENV PATH", "RUN rm /bin/sqlite3\nENV PATH")],
    "with-hook": [(SHOP + "chart/templates/migrate.yaml", None, HOOK)],
    "hook-fails": [in_hook("alter table odrers add column note text;")],
    "hook-deletes-orders": [in_hook("delete from orders where id <= 100;")],
    "needs-hook": [COLUMN_IN_HOOK, READS_COLUMN],
    "ok-hook-with-new-tag": [COLUMN_IN_HOOK, READS_COLUMN, NEW_TAG],
    "ok-hook-can-wait": [COLUMN_IN_HOOK],
    "with-worker": [
        (SHOP + "app/worker", None, "while true; do sleep 1; done\n"),
        (SHOP + "app/start", "exec httpd", "while true; do sh /worker || sleep 1; done &\nexec httpd"),
    ],
    "worker-dies": [(SHOP + "app/worker", "while true", "exit 1\nwhile true")],
    "ok-page": [PAGE],
    "ok-new-tag": [PAGE, NEW_TAG],
    "ok-column": [migration("alter table orders add column if not exists note text;")],
    "ok-readme": [(SHOP + "README.md", "# The shop\n", "# The shop\nIt sells things.\n")],
}
