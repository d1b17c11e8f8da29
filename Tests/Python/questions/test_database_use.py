"""Asks real servers which databases their clients use, and which statements they have refused."""

import pytest

from Tests.Python.readers import test_mariadb, test_postgres

PSQL = f"{test_postgres.BIN}/psql -h 127.0.0.1"


def round_around(machine, script, **more):
    """The answers of the machine about what the script has done between the first and the last step."""
    request = {"place": "box", "asksForKeys": True, "round": "behindLogins", "views": {}} | more
    first = machine.step(request | {"step": "overview"})
    machine.run(script)
    reply = machine.step(request | {"step": "insiders", "views": {"box": first["view"]}})
    machine.chosen = reply["chosen"]
    assert first["unasked"] + reply["unasked"] == []
    return {one["name"]: one for one in reply["answers"]}


def often(command):
    return f"for _ in $(seq 20); do {command}; done"


def test_postgres_knows_the_database_of_short_connections_whose_user_is_a_lease(machine):
    test_postgres.start(machine)
    made = "CREATE DATABASE erp; CREATE DATABASE other; CREATE ROLE lease LOGIN VALID UNTIL '2999-01-01';"
    machine.run(test_postgres.sql(made, "postgres"))
    for database in "erp", "other":
        found = round_around(machine, often(f"{PSQL} -U lease {database} -c 'SELECT 1'"))
        assert {name: one["grants"] for name, one in found.items()} == {
            "open database of the clients on box": [database]
        }
    machine.run("for _ in $(seq 100); do pgrep -r R,S -x python3 >/dev/null || exit 0; sleep 0.05; done; exit 1")


def test_a_database_that_is_renamed_is_still_the_same(machine):
    test_postgres.start(machine)
    machine.run(test_postgres.sql("CREATE DATABASE erp", "postgres"))
    round_around(machine, often(f"{PSQL} -U postgres erp -c 'SELECT 1'"))
    machine.run(test_postgres.sql("ALTER DATABASE erp RENAME TO books", "postgres"))
    found = round_around(machine, often(f"{PSQL} -U postgres books -c 'SELECT 1'"), chosen=machine.chosen)
    assert found["open database of user postgres"]["grants"] == ["erp"]


def test_mariadb_knows_it_too(machine):
    test_mariadb.start(machine)
    machine.run(
        test_mariadb.sql("CREATE DATABASE wiki; CREATE USER app@localhost; GRANT ALL ON wiki.* TO app@localhost")
    )
    found = round_around(machine, often("mariadb --socket=/tmp/my.sock -u app wiki -e 'DO SLEEP(0.005)'"))
    assert found["open database of user app"]["grants"] == ["wiki"]


@pytest.mark.parametrize("settings", ["", "logging_collector = on"], ids=["standard error", "collector"])
def test_a_refused_statement_is_quoted_without_its_values(machine, settings):
    test_postgres.start(machine, around=f"echo '{settings}' >>/srv/pg/postgresql.conf; exec")
    machine.run(test_postgres.sql("CREATE TABLE t (name text); CREATE ROLE app LOGIN", "postgres"))
    machine.run(f"""! {PSQL} -U app postgres -c "ALTER TABLE t ADD note text DEFAULT 'private'"; sleep 0.2""")
    old = {"must be owner of table t": "ALTER TABLE t ADD note text DEFAULT …"}
    assert machine.read("postgres", isForChange=True)["server PostgreSQL"]["refusals"] == old
    script = f"""! {PSQL} -U app postgres -c 'SELECT nothing' -c "UPDATE t SET name = 4711"; sleep 0.2"""
    found = round_around(machine, script, secondsHealthy=1)
    refused = {name: one["said"] for name, one in found.items() if one["kind"] == "refusal"}
    assert refused == {"refusal permission denied for table t": "UPDATE t SET name = …"}


def test_each_reader_says_which_id_is_generated_and_where_a_row_points(machine):
    def tables(generated):
        return f"""CREATE TABLE menus (id {generated} PRIMARY KEY, made timestamp DEFAULT CURRENT_TIMESTAMP);
            CREATE TABLE links (code varchar(9) PRIMARY KEY, target int, FOREIGN KEY (target) REFERENCES menus (id));"""

    test_postgres.start(machine)
    test_mariadb.start(machine)
    machine.run(test_postgres.sql(tables("serial"), "postgres"))
    machine.run(test_mariadb.sql(f"CREATE DATABASE app; USE app; {tables('int AUTO_INCREMENT')}"))
    machine.run("sqlite3 /srv/app.db", tables("integer"))
    machine.serve("exec sleep 600 3</srv/app.db", until="pgrep -x sleep")
    for reader in "postgres", "mariadb", "sqlite":
        machine.first = None
        found = machine.read(reader, isForChange=True)
        assert found["table menus"]["keys"] == {"id": "id", "times": ["made"], "targets": {}}, reader
        assert found["table links"]["keys"] == {"id": None, "times": [], "targets": {"target": "menus"}}, reader
