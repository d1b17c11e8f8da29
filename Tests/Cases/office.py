"""Changes of the lab `office`."""

import json

from Tests.Cases.edits import migration, tasks

VARIABLES, APP = "group_vars/all.yml", "templates/app.py"
NEW_WORDS = (APP, "Newest scan", "Latest scan")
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
INDEX_UNIT = "[Service]\nExecStart=/usr/bin/python3 -c 'import indexer'\n[Install]\nWantedBy=multi-user.target\n"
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
    "new-column": migration("alter table customers add email text; create index on invoices (customer);"),
    "empty-column": migration("alter table customers drop fax;"),
    "drop-and-add": migration("alter table customers drop phone, add telephone text;"),
    "cascade": migration("delete from customers where not active;"),
    "new-release": [NEW_WORDS, ("files/site.conf", "server {\n", "server {\n  client_max_body_size 20m;\n")],
    "new-title": [("templates/books.service", "echo Books", "echo Our books")],
    "new-package": [("site.yml", "nginx, cron]", "nginx, cron, tree]")],
    "no-way-back": [*migration("alter table invoices rename total to amount;"), (APP, '"total"', '"amount"')],
    "new-path": [(VARIABLES, "/scans", "/documents")],
    "new-key": [("site.yml", "        creates: /srv/books/app.key\n", "")],
    "empty-dump": [(VARIABLES, "first-one", "second-one")],
    "wrong-port": [(APP, "8000", '"eighty"')],
    "next-boot": tasks('copy: {content: "gzip_level 5;", dest: /etc/nginx/conf.d/gzip.conf, mode: "0644"}'),
    "cron-replaced": tasks('cron: {name: nightly, hour: "3", minute: "0", job: journalctl --vacuum-time=30d}'),
    "moved-with-content": [
        *migration(
            "alter table invoices alter total type numeric(14, 4); update customers set fax = phone;"
            "alter table customers rename to clients;"
        ),
        (APP, '"customers"', '"clients"'),
        ("files/books/remind", "customers", "clients"),
        (VARIABLES, "/scans", "/documents"),
        ("files/site.conf", "books/scans/", "books/documents/"),
        *tasks("shell: {cmd: mv scans/* documents/ && rmdir scans, chdir: /srv/books, removes: scans}"),
    ],
    "locked-out": tasks(
        'copy: {content: "AllowUsers nobody", dest: /etc/ssh/sshd_config.d/users.conf, mode: "0644"}',
        "systemd: {name: ssh, state: reloaded}",
    ),
    "dying-unit": tasks(
        f"copy: {{dest: /etc/systemd/system/index.service, content: {json.dumps(INDEX_UNIT)}}}",
        "systemd: {name: index, enabled: true, state: started, daemon_reload: true}",
    ),
    "other-playbook": [("clean-up.yml", None, "- hosts: servers\n  tasks: [{shell: rm -r /srv/books}]\n")],
    "no-host": [
        ("site.yml", "- hosts: servers\n", "- hosts: old\n  tasks: [{shell: rm -r /srv/books}]\n- hosts: servers\n"),
        NEW_WORDS,
    ],
    "moved-backup": [("files/backup-books", "books.sql.gz", "database.sql.gz")],
    "with-keepsakes": KEEPSAKES,
    "archive-keeps-nothing": [("site.yml", "cp %p /var/backups/wal/%f", "test -f %p")],
    "new-passphrase": [("site.yml", "test -e phrase || ", "")],
    "ok-unpacked-and-compressed": [
        ("site.yml", "seq 100 >theme.css", "seq 5 200 >theme.css"),
        ("site.yml", "cp %p /var/backups/wal/%f", "gzip <%p >/var/backups/wal/%f.gz"),
    ],
    "second-page": RENAMED_PHONE,
    "both-renamed": [*RENAMED_PHONE, (APP, "name, phone", "name, telephone")],
    "not-restarted": [
        *RENAMED_PHONE,
        (APP, "name, phone", "name, telephone"),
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
    "shorter-lock": migration("lock table invoices; do $$ begin perform pg_sleep(40); end $$;"),
    "long-lock": migration("lock table invoices; do $$ begin perform pg_sleep(90); end $$;"),
    "copied-away": migration("create table old_invoices as table invoices; truncate invoices;"),
    "copied-key": tasks("copy: {content: new, dest: /srv/books/app.key}"),
}
