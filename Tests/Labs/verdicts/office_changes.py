"""Changes of the lab `office`. Each is a list of a file, its old text and its new text; a new file has no old one."""

VARIABLES = "inventory/group_vars/all.yml"


def migration(sql):
    return [("migrations/002.sql", None, f"{sql}\n")]


def tasks(*lines):
    return [("site.yml", "  handlers:\n", "".join(f"    - ansible.builtin.{one}\n" for one in lines) + "  handlers:\n")]


CHANGES = {
    "new-column": migration("alter table customers add email text; create index on invoices (customer);"),
    "renamed-column": migration("alter table customers rename phone to telephone;"),
    "empty-column": migration("alter table customers drop fax;"),
    "drop-and-add": migration("alter table customers drop phone, add telephone text;"),
    "cascade": migration("delete from customers where not active;"),
    "unique-index": migration("create unique index on customers (name);"),
    "new-release": [
        ("templates/app.py", "Books:", "Our books:"),
        ("files/site.conf", "  location", "  client_max_body_size 20m;\n  location"),
    ],
    "no-way-back": [
        *migration("alter table invoices rename total to amount;"),
        ("templates/app.py", "sum(total)", "sum(amount)"),
    ],
    "new-path": [(VARIABLES, "/scans", "/documents")],
    "new-key": [("site.yml", "        creates: /srv/books/app.key\n", "")],
    "empty-dump": [(VARIABLES, "first-one", "second-one")],
    "wrong-port": [(VARIABLES, "8000", "eighty")],
    "next-boot": tasks('copy: {content: "gzip_level 5;", dest: /etc/nginx/conf.d/gzip.conf, mode: "0644"}'),
    "cron-replaced": tasks('cron: {name: nightly, hour: "3", minute: "0", job: journalctl --vacuum-time=30d}'),
    "moved-with-content": [
        *migration(
            "alter table invoices alter total type numeric(14, 4); update customers set fax = phone;"
            "alter table customers rename to clients;"
        ),
        (VARIABLES, "/scans", "/documents"),
        *tasks("shell: {cmd: mv scans/* documents/ && rmdir scans, chdir: /srv/books, removes: scans}"),
    ],
    "locked-out": tasks(
        'copy: {content: "AllowUsers nobody", dest: /etc/ssh/sshd_config.d/users.conf, mode: "0644"}',
        "systemd: {name: ssh, state: reloaded}",
    ),
    "other-playbook": [("clean-up.yml", None, "- hosts: servers\n  tasks: [{shell: rm -r /srv/books}]\n")],
    "no-host": [
        ("site.yml", "- hosts: servers\n", "- hosts: old\n  tasks: [{shell: rm -r /srv/books}]\n- hosts: servers\n"),
        ("templates/app.py", "Books:", "Our books:"),
    ],
    "moved-backup": [("files/backup-books", "books.sql.gz", "database.sql.gz")],
}


def make(name, project, changes=CHANGES):
    for path, old, new in changes[name]:
        if old is None:
            (project.folder / path).parent.mkdir(exist_ok=True)
            (project.folder / path).write_text(new)
        else:
            project.edit(path, old, new)
