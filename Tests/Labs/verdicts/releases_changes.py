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
      containers: [{name: migrate, image: "{{ .Values.image }}", command: [sh, -c, '! cat /forbidden']}]
"""


def migration(statement):
    return (SHOP + "app/migrations/002.sql", None, statement + "\n")


DELETION = migration("delete from orders where id <= 100;")
LABELS = "metadata: {labels: {app: shop}"

CHANGES = {
    "deletes-orders": [DELETION],
    "with-annotation": [DELETION, (SHOP + "chart/templates/app.yaml", LABELS, LABELS + ', annotations: {build: "2"}')],
    "fails-on-old-rows": [migration("alter table orders add column if not exists price integer not null;")],
    "does-not-build": [(SHOP + "app/start", "exec httpd", "if then\nexec httpd")],
    # The backup of `links` runs this program in the shop's image.
    "breaks-other-job": [(SHOP + "Dockerfile", "ENV PATH", "RUN rm /bin/sqlite3\nENV PATH")],
    "with-hook": [(SHOP + "chart/templates/migrate.yaml", None, HOOK)],
    "hook-fails": [(SHOP + "app/forbidden", None, "this release cannot be migrated\n")],
    "with-worker": [
        (SHOP + "app/worker", None, "while true; do sleep 1; done\n"),
        (SHOP + "app/start", "exec httpd", "while true; do sh /worker || sleep 1; done &\nexec httpd"),
    ],
    "worker-dies": [(SHOP + "app/worker", "while true", "exit 1\nwhile true")],
    "ok-page": [PAGE],
    "ok-new-tag": [PAGE, (SHOP + "chart/values.yaml", "shop:1", "shop:2")],
    "ok-column": [migration("alter table orders add column if not exists note text;")],
    "ok-readme": [(SHOP + "README.md", "# The shop\n", "# The shop\nIt sells things.\n")],
}
