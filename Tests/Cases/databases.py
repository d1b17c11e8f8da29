"""Changes of the lab `databases`."""

CHANGES = {
    "table-left-out": [("job.sh", "mariadb-dump", "mariadb-dump --ignore-table=wiki.pages")],
    "ok-one-transaction": [("job.sh", "mariadb-dump", "mariadb-dump --single-transaction")],
}
