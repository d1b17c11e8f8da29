import base64
import io
import re
import tarfile

import pytest
from databases import Database

WIKI = """
CREATE DATABASE wiki; USE wiki;
CREATE TABLE page (id int AUTO_INCREMENT PRIMARY KEY, title varchar(20), KEY by_title (title));
INSERT INTO page (title) VALUES ('a'), ('b');
CREATE TRIGGER tidy BEFORE INSERT ON page FOR EACH ROW SET NEW.title = TRIM(NEW.title);
CREATE PROCEDURE purge_all() DELETE FROM page;
CREATE EVENT nightly ON SCHEDULE EVERY 1 DAY DO CALL purge_all();
CREATE VIEW titles AS SELECT title FROM page;
CREATE OR REPLACE USER reader@localhost; GRANT SELECT ON wiki.* TO reader@localhost;
"""


def sql(text):
    return f"mariadb --socket=/tmp/my.sock --default-character-set=utf8mb4 <<'END'\n{text}\nEND\n"


def start(machine, around=""):
    options = "--datadir=/srv/my --innodb-log-file-size=4M --innodb-flush-method=nosync"
    machine.run(f"""mkdir /etc/mysql; touch /etc/mysql/debian.cnf
        grep ^mysql: /etc/passwd || echo mysql:x:990:990::/: >>/etc/passwd
        mariadb-install-db --user=mysql --skip-test-db --force {options}""")
    machine.serve(f"exec {around} mariadbd --user=mysql --socket=/tmp/my.sock {options}", until=sql("SELECT 1"))


@pytest.fixture
def wiki(machine):
    start(machine)
    machine.run(sql(WIKI))
    return machine


def test_each_loss_is_seen_and_the_same_made_again_is_none(wiki):
    assert wiki.losses(sql("DROP DATABASE wiki;" + WIKI), "mariadb") == {}
    damage = """USE wiki; DROP TRIGGER tidy; DROP PROCEDURE purge_all; ALTER EVENT nightly DISABLE; TRUNCATE page;
        ALTER TABLE page DROP KEY by_title; REVOKE SELECT ON wiki.* FROM reader@localhost;"""
    assert wiki.losses(sql(damage), "mariadb") == {
        "database wiki": ["grants SELECT to 'reader'@'localhost'"],
        "definition of procedure purge_all": ["all"],
        "definition of event nightly": ["content", "its definition"],
        "sequence page": ["position"],
        "table page": [
            "2 rows",
            "index by_title",
            "the definition of index by_title",
            "the settings of trigger tidy",
            "trigger tidy",
        ],
    }


def test_a_sequence_that_restarts_within_its_cache_cannot_be_judged(wiki):
    def restarted(number):
        wiki.run(sql("USE wiki; CREATE OR REPLACE SEQUENCE bill START 5000 MINVALUE 1 CACHE 100; DO NEXTVAL(bill)"))
        return wiki.losses(sql(f"ALTER SEQUENCE wiki.bill RESTART WITH {number}"), "mariadb")

    assert restarted(5100) == {}
    assert restarted(5001) == {"sequence bill": ["not seen"]}
    assert restarted(5000) == {"sequence bill": ["position"]}


def test_without_the_password_of_root_it_gets_in_as_the_owner_of_the_data(wiki):
    wiki.run(sql("ALTER USER root@localhost IDENTIFIED BY 'unknown'"))
    assert wiki.read("mariadb")["table page"]["count"] == 2


def test_it_is_read_though_its_first_socket_speaks_another_protocol(machine):
    """MySQL has such a socket. Here the server inherits one."""
    other = """import os, socket, sys
listener = socket.create_server("/tmp/x", family=socket.AF_UNIX)
listener.set_inheritable(True)
if os.fork():
    os.execvp(sys.argv[1], sys.argv[1:])
while True:
    listener.accept()[0].close()"""
    start(machine, f"python3 -c '{other}'")
    assert "/tmp/x" in machine.run("ss -lxp | grep mariadbd")
    assert "role root@localhost" in machine.read("mariadb")


def test_around_a_change_it_tells_required_columns(wiki):
    wiki.run(sql("ALTER TABLE wiki.page ADD author int NOT NULL, ADD views int NOT NULL DEFAULT 0"))
    assert wiki.read("mariadb", isForChange=True)["table page"]["requiredColumns"] == ["author"]


class MariaDB(Database):
    readers = ("mariadb",)
    subtle = ["up RESTART", "DROP SEQUENCE", "SELECT ON wiki.* FROM editor", "REVOKE EXECUTE", "REVOKE UPDATE"]
    subtle += ["reader FROM", "ADD CONSTRAINT known", "text CHARACTER SET", "MODIFY made", "DELETE HISTORY"]
    subtle += ["DISABLE KEYS", "12:00", "= 'NULL'"]
    EMPTY = """DROP DATABASE IF EXISTS wiki; DROP USER IF EXISTS app@localhost; DROP ROLE IF EXISTS editor, reader;
        DROP SERVER IF EXISTS there;"""
    # The server's own tables, and its checksums of the others.
    ORACLE = """USE mysql; CHECKSUM TABLE wiki.page, wiki.`old link`, wiki.log, wiki.price, wiki.up, wiki.down;
        SELECT user, json_remove(priv, '$.password_last_changed'), priv LIKE '%changed":0%' FROM global_priv;
        SELECT name, type, security_type, param_list, body, definer FROM proc;
        SELECT name, body, execute_at, starts, status, on_completion FROM event;
        SELECT id, type FROM information_schema.innodb_sys_foreign; SHOW INDEX FROM wiki.search;"""
    GRANTS = ("db", "tables_priv", "columns_priv", "procs_priv", "proxies_priv", "roles_mapping", "servers")

    def start(self):
        start(self.machine)

    def fill(self, random):
        self.machine.run(sql(self.EMPTY + self.script(random)))

    def restore(self, random):
        dump = "mariadb-dump --socket=/tmp/my.sock --hex-blob"
        self.machine.run(
            f"{dump} --routines --events --dump-history --databases wiki >/tmp/dump\n"
            f"{dump} mysql global_priv {' '.join(self.GRANTS)} >/tmp/grants\n"
            + sql(f"{self.EMPTY}\nsource /tmp/dump\nUSE mysql\nsource /tmp/grants\nFLUSH PRIVILEGES")
        )

    def apply(self, damage):
        super().apply(sql(f"USE wiki; {damage}"))

    def oracle(self):
        yield from self.machine.run(
            sql(self.ORACLE + "".join(f"SELECT * FROM {one};" for one in self.GRANTS))
        ).splitlines()
        # The files in which it keeps definitions, without their times and their random versions.
        files = self.machine.run("shopt -s nullglob; cd /srv/my/wiki; tar -c *.frm *.TRG *.opt *.par | base64")
        with tarfile.open(fileobj=io.BytesIO(base64.b64decode(files))) as archive:
            for file in archive:
                text = archive.extractfile(file).read()
                yield file.name, text[82:] if text[0] == 0xFE else re.sub(rb"(timestamp|created)=.*", b"", text)

    def outlasts_restore(self, fact):
        return isinstance(fact, str) and not fact.startswith(("search", "wiki.up", "wiki.down"))


def test_generated(generate):
    generate(MariaDB)


def test_a_login_has_the_rights_of_its_roles_and_a_setting_is_seen_while_it_is_in_effect(wiki):
    wiki.run(
        sql("""CREATE ROLE looker; GRANT SELECT ON wiki.* TO looker; CREATE USER ann, watcher;
        GRANT looker TO ann; GRANT PROCESS ON *.* TO watcher; SET GLOBAL innodb_flush_log_at_trx_commit = 0;""")
    )
    read = wiki.read("mariadb")
    rights = {one["holder"]: one["targets"] for one in read.answer["rights"]}
    assert rights["box: role ann@%"] == ["box: database wiki"] and "box: role watcher@%" not in rights
    assert "setting innodb_flush_log_at_trx_commit" in read["server MariaDB"]["parts"]
    wiki.run(sql("SET GLOBAL innodb_flush_log_at_trx_commit = 1"))
    assert "setting innodb_flush_log_at_trx_commit" not in wiki.read("mariadb")["server MariaDB"]["parts"]
