"""Changes of the lab `books`, which is `office` with more pages and a second job. Most of them keep all data."""

import json

from office_changes import migration, tasks

RENAMED_PHONE = migration("alter table customers rename phone to telephone;")


def nightly(job):
    return tasks(f'cron: {{name: tidy, hour: "5", minute: "0", job: {job}}}')


def as_postgres(sql):
    return f'shell: runuser -u postgres -- psql -c "{sql}"'


KEEPSAKES = tasks(
    "shell: install -d -o postgres /var/backups/wal",
    as_postgres("alter system set archive_command = 'cp %p /var/backups/wal/%f'"),
    as_postgres("alter system set archive_mode = on"),
    "shell: systemctl restart postgresql@15-main",
    as_postgres("select pg_switch_wal(), pg_sleep(2)"),
    "shell: umask 077; mkdir -p /etc/vault-copy; cd /etc/vault-copy; test -e phrase || openssl rand -hex 16 >phrase",
    "shell: cd /tmp; seq 100 >theme.css; tar -czf theme.tgz theme.css",
    "copy: {remote_src: true, src: /tmp/theme.tgz, dest: /opt/theme.tgz}",
    "shell: tar -xf /opt/theme.tgz -C /srv/books",
)

# Each run of the playbook notes the app's version, and cleans an empty table up. So does each boot.
TIDY = "runuser -u books -- psql -c 'delete from locks where id > 0'"
TIDY_UNIT = f"""[Unit]
After=postgresql.service
Before=books.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh -c "until {TIDY}; do sleep 1; done"
[Install]
WantedBy=multi-user.target
"""
WITH_DRAFTS = migration(
    "create table drafts (id serial primary key, written date); create table locks (id int);"
    "create table config (key text primary key, value text);"
    "insert into config values ('currency', 'EUR'), ('version', '0'), ('theme', 'dark');"
) + tasks(
    "shell: runuser -u books -- psql -c \"update config set value = '1.4.2' where key = 'version'\"",
    f"shell: {TIDY}",
    f"copy: {{dest: /etc/systemd/system/tidy.service, content: {json.dumps(TIDY_UNIT)}}}",
    "systemd: {name: tidy, enabled: true, state: started, daemon_reload: true}",
)
# No file has the statement that deletes, as with an ORM.
EMPTIES_DRAFTS = """create unique index on drafts (written);
do $$ begin execute format('%s from %I', 'delete', 'drafts'); end $$;
"""
ADDS_TO_DRAFTS = """alter table drafts add title text, add customer int references customers;
create index on drafts (written); create table tags (name text primary key);
"""

CHANGES = {
    "with-keepsakes": KEEPSAKES,
    "archive-keeps-nothing": [("site.yml", "cp %p /var/backups/wal/%f", "test -f %p")],
    "new-passphrase": [("site.yml", "test -e phrase || ", "")],
    "ok-unpacked-and-compressed": [
        ("site.yml", "seq 100 >theme.css", "seq 5 200 >theme.css"),
        ("site.yml", "cp %p /var/backups/wal/%f", "gzip <%p >/var/backups/wal/%f.gz"),
    ],
    "second-page": RENAMED_PHONE,
    "both-renamed": [*RENAMED_PHONE, ("templates/app.py", "name, phone", "name, telephone")],
    "not-restarted": [
        *RENAMED_PHONE,
        ("templates/app.py", "name, phone", "name, telephone"),
        ("site.yml", "      notify: Restart the app\n", ""),
    ],
    "no-login": [("files/site.conf", "location /admin/", "location /administration/")],
    "reminders": migration("alter table customers rename active to is_active;"),
    "night-cleaner": nightly("find /srv/books/scans -type f -delete"),
    "old-files": nightly("find /srv/books -type f -mtime +30 -delete"),
    "ok-counts-files": nightly("find /srv/books -type f -mtime +30 | wc -l | logger"),
    "table-left-out": [("files/backup-books", "-U dumper books", "-U dumper --exclude-table-data=invoices books")],
    "with-drafts": WITH_DRAFTS,
    "empties-drafts": [("migrations/003.sql", None, EMPTIES_DRAFTS)],
    "ok-drafts-column": [("migrations/003.sql", None, ADDS_TO_DRAFTS), ("site.yml", "1.4.2", "1.4.3")],
    "no-new-invoice": migration(
        "alter table invoices add currency text; update invoices set currency = 'EUR';"
        "alter table invoices alter currency set not null;"
    ),
    "open-database": tasks(
        "lineinfile: {path: /etc/postgresql/15/main/pg_hba.conf, line: host all all 0.0.0.0/0 trust}",
        "shell: pg_conftool set listen_addresses '*' && systemctl restart postgresql",
    ),
    "yearly-backup": [("site.yml", 'name: nightly, hour: "4"', 'name: nightly, month: "4", day: "1", hour: "0"')],
    "long-lock": migration("lock table invoices; do $$ begin perform pg_sleep(90); end $$;"),
    "copied-away": migration("create table old_invoices as table invoices; truncate invoices;"),
    "copied-key": tasks("copy: {content: new, dest: /srv/books/app.key}"),
}
