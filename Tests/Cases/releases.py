"""Changes of the source of the shop, in the project `charts`."""

SHOP = "../shop/"
PAGE = (SHOP + "app/www/sundays.html", None, "<p>Open on Sundays.</p>\n")


def migration(statement):
    return (SHOP + "app/migrations/002.sql", None, statement + "\n")


def in_hook(statement):
    return (SHOP + "app/hook.sql", None, statement + "\n")


NEW_TAG = (SHOP + "chart/values.yaml", "shop:1", "shop:2")
COLUMN_IN_HOOK = in_hook("alter table orders add column if not exists note text;")
READS_COLUMN = (SHOP + "app/www/cgi-bin/orders", "from orders", "from orders where note is null")
DELETION = migration("delete from orders where id <= 100;")
LABELS = "metadata: {labels: {app: shop}"

RELEASES = {
    "deletes-orders": [DELETION],
    "overwrites-cell": [migration("update orders set item = 'nothing' where id = 7;")],
    "with-annotation": [DELETION, (SHOP + "chart/templates/app.yaml", LABELS, LABELS + ', annotations: {build: "2"}')],
    "fails-on-old-rows": [migration("alter table orders add column if not exists price integer not null;")],
    "does-not-build": [(SHOP + "app/start", "exec httpd", "if then\nexec httpd")],
    # The backup of `links` runs this program in the shop's image.
    "breaks-other-job": [(SHOP + "Dockerfile", "ENV PATH", "RUN rm /bin/sqlite3\nENV PATH")],
    "hook-fails": [in_hook("alter table odrers add column note text;")],
    "hook-deletes-orders": [in_hook("delete from orders where id <= 100;")],
    "needs-hook": [COLUMN_IN_HOOK, READS_COLUMN],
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
