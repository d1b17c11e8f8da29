"""What the readers tell of a migration on tables without rows. Tests/Swift/Surveys/EmptyTablesTests judges that."""

import json

import pytest
import test_mariadb
import test_postgres
import test_sqlite

TABLES = """CREATE TABLE customers (id integer PRIMARY KEY, name varchar(20));
    INSERT INTO customers VALUES (1, 'ann'), (2, 'bob');
    CREATE TABLE drafts (id integer PRIMARY KEY, title varchar(20), customer integer);
    CREATE TABLE notes (id integer PRIMARY KEY, title varchar(20));"""


class Shop:
    def __init__(self, machine, engine):
        self.machine, self.engine = machine, engine
        if engine == "postgres":
            test_postgres.start(machine)
            machine.run(test_postgres.sql("CREATE DATABASE shop", "postgres"))
        elif engine == "mariadb":
            test_mariadb.start(machine)
            machine.run(test_mariadb.sql("CREATE DATABASE shop"))
        self.run(TABLES)
        self.first = self.read()

    def run(self, text):
        scripts = {"postgres": test_postgres.sql(text), "sqlite": test_sqlite.sql(text)}
        self.machine.run(scripts.get(self.engine) or test_mariadb.sql(f"USE shop; {text}"))

    def read(self):
        reading = self.machine.read(self.engine, *["files"] * (self.engine == "sqlite"), isForChange=True)
        assert reading.unread == []
        return reading

    def verbs(self, table):
        return sorted(self.read()[f"table {table}"]["statements"].values())


@pytest.mark.parametrize("engine", ["postgres", "mariadb", "sqlite"])
def test_the_catalog_tells_what_rows_must_meet(machine, engine):
    shop = Shop(machine, engine)
    shop.run("""DROP TABLE drafts; CREATE TABLE drafts (
            id integer PRIMARY KEY, title text NOT NULL, customer integer, pages integer DEFAULT 1 CHECK (pages > 0),
            CHECK (customer IS NOT NULL), FOREIGN KEY (customer) REFERENCES customers (id));
        CREATE UNIQUE INDEX once ON drafts (customer, pages); CREATE INDEX by_pages ON drafts (pages);""")
    rules = shop.read()["table drafts"]["rules"]
    assert {(one["what"], *sorted(one["columns"])) for one in rules["conditions"]} == {
        ("a unique index", "id"),
        ("a unique index", "customer", "pages"),
        ("a foreign key to customers", "customer"),
        ("a check", "pages"),
        ("a check",),
    }
    assert rules["types"]["title"].lower() == "text" and "title" in rules["notNull"] and rules["filled"] == ["pages"]
    assert shop.read()["table notes"]["rules"] == shop.first["table notes"]["rules"]


@pytest.mark.parametrize("engine", ["postgres", "sqlite"])
def test_a_unique_index_on_an_expression_is_not_the_one_on_its_column(machine, engine):
    shop = Shop(machine, engine)
    shop.run("CREATE UNIQUE INDEX a ON notes (lower(title)); CREATE UNIQUE INDEX b ON notes (title) WHERE id > 5;")
    conditions = shop.read()["table notes"]["rules"]["conditions"]
    assert len({one["definition"] for one in conditions if not one["columns"]}) == 2


@pytest.mark.parametrize("engine", ["postgres", "mariadb"])
def test_the_server_tells_the_statements_that_found_no_row(machine, engine):
    shop = Shop(machine, engine)
    shop.run("""SELECT * FROM drafts FOR UPDATE; ALTER TABLE drafts ADD body text;
        INSERT INTO customers VALUES (3, 'delete from drafts'); UPDATE customers SET name = 'drafts' WHERE id = 3;""")
    assert shop.verbs("drafts") == []
    shop.run("""/* tidy */ delete from drafts where title = 'hunter2'; DELETE FROM drafts WHERE title = 'other';
        UPDATE drafts SET title = '' WHERE id = 1; UPDATE drafts SET title = '', body = '' WHERE id = 2;
        TRUNCATE drafts;""")
    assert shop.verbs("drafts") == ["DELETE", "TRUNCATE", "UPDATE"] and shop.verbs("notes") == []
    assert "hunter2" not in json.dumps(list(shop.read().values())).lower()
    assert shop.first["server " + {"postgres": "PostgreSQL", "mariadb": "MariaDB"}[engine]]["parts"] == next(
        one["parts"] for one in shop.read().values() if one["kind"] == "server"
    )


def test_postgres_tells_what_a_function_of_an_app_runs_and_no_dump_shows_the_watch(machine):
    shop = Shop(machine, "postgres")
    shop.run("""CREATE ROLE app; GRANT CREATE ON SCHEMA public TO app;
        ALTER TABLE drafts OWNER TO app; ALTER TABLE notes OWNER TO app; SET ROLE app;
        DO $$BEGIN EXECUTE 'DEL' || 'ETE FROM dra' || 'fts'; END$$; ALTER TABLE drafts RENAME TO sketches;
        BEGIN; DELETE FROM notes; ROLLBACK;""")
    assert shop.verbs("sketches") == ["DELETE"] and shop.verbs("notes") == []
    dump = f"{test_postgres.BIN}/pg_dump -h /tmp -U postgres --clean --create shop"
    assert "drill" not in machine.run(f"{dump}; {dump} --binary-upgrade")
    machine.run(f"{dump} >/tmp/dump\n" + test_postgres.sql(r"\i /tmp/dump", "postgres"))
    assert shop.read()["table notes"]["statements"] is None


@pytest.mark.parametrize("engine", ["postgres", "mariadb", "sqlite"])
def test_rows_are_named_by_keys_that_are_no_secrets(machine, engine):
    shop = Shop(machine, engine)
    shop.run("""CREATE TABLE users (id integer, password text); INSERT INTO users VALUES (1, 'open'), (2, 'sesame');
        CREATE TABLE sessions (id text, n integer); INSERT INTO sessions VALUES ('f3a9c0d17b', 1);
        CREATE TABLE pairs (a integer, b integer); INSERT INTO pairs VALUES (1, 1), (1, 2);""")
    machine.first = None
    read = shop.read()
    assert read["table customers"]["rowNames"] == ["name=ann", "name=bob"]
    assert read["table users"]["rowNames"] == ["id=1", "id=2"]
    assert read["table sessions"]["rowNames"][0].startswith("id=#") and read["table pairs"]["rowNames"] is None
