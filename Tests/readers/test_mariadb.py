import pytest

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
    return f"mariadb --socket=/tmp/my.sock <<'END'\n{text}\nEND\n"


@pytest.fixture
def wiki(machine):
    options = "--datadir=/srv/my --innodb-log-file-size=4M --innodb-flush-method=nosync"
    machine.run(f"""mkdir /etc/mysql; touch /etc/mysql/debian.cnf
        grep ^mysql: /etc/passwd || echo mysql:x:990:990::/: >>/etc/passwd
        mariadb-install-db --user=mysql --skip-test-db --force {options}""")
    machine.serve(f"exec mariadbd --user=mysql --socket=/tmp/my.sock {options}", until=sql("SELECT 1"))
    machine.run(sql(WIKI))
    return machine


def test_each_loss_is_seen_and_the_same_made_again_is_none(wiki):
    assert wiki.losses(sql("DROP DATABASE wiki;" + WIKI), "mariadb") == {}
    damage = """USE wiki; DROP TRIGGER tidy; DROP PROCEDURE purge_all; ALTER EVENT nightly DISABLE; TRUNCATE page;
        ALTER TABLE page DROP KEY by_title; REVOKE SELECT ON wiki.* FROM reader@localhost;"""
    assert wiki.losses(sql(damage), "mariadb") == {
        "database wiki": ["grants SELECT to 'reader'@'localhost'"],
        "definition of procedure purge_all": ["all"],
        "definition of event nightly": ["content"],
        "sequence page": ["position"],
        "table page": ["2 rows", "index by_title", "trigger tidy"],
    }


def test_without_the_password_of_root_it_gets_in_as_the_owner_of_the_data(wiki):
    wiki.run(sql("ALTER USER root@localhost IDENTIFIED BY 'unknown'"))
    assert wiki.read("mariadb")["table page"]["count"] == 2
