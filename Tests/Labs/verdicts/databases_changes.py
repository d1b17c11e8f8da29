"""Changes of the lab `databases`."""

MANIFEST = "drills/box/profile.yml"
JOB = """mariadb wiki -e 'CREATE TABLE IF NOT EXISTS pages AS SELECT seq FROM seq_1_to_50'
echo '0 3 * * * root mariadb-dump wiki >/var/backups/wiki.sql' >/etc/cron.d/dump
"""

CHANGES = {
    "with-dump": [
        ("fill.sh", "cd /\n", "cd /\n[ ! -d /srv/wiki ] || exit 0\n"),
        ("fill.sh", "1000000", "100"),
        ("job.sh", None, JOB),
        (MANIFEST, "packages: [", "packages: [cron, "),
        (MANIFEST, "<fill.sh\n", "<fill.sh\n  - run: ssh box sudo sh -e <job.sh\n"),
    ],
    "table-left-out": [("job.sh", "mariadb-dump", "mariadb-dump --ignore-table=wiki.pages")],
    "ok-one-transaction": [("job.sh", "mariadb-dump", "mariadb-dump --single-transaction")],
}
