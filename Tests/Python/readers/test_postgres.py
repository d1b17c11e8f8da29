import glob

import pytest
from databases import Database

BIN = max(glob.glob("/usr/lib/postgresql/*/bin"))
AS_OWNER = "setpriv --reuid=postgres --regid=postgres --clear-groups"
SHOP = """
CREATE EXTENSION unaccent;
CREATE ROLE app; CREATE ROLE editor; CREATE ROLE lease VALID UNTIL '2999-01-01'; GRANT lease, app TO editor;
CREATE TABLE orders (id serial PRIMARY KEY, state varchar(9) CHECK (state IN ('new', 'paid')), note text DEFAULT '');
INSERT INTO orders (state) VALUES ('new'), ('paid');
CREATE INDEX by_state ON orders (state);
CREATE VIEW unpaid AS SELECT id FROM orders WHERE state IN ('new', 'late');
CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
CREATE TRIGGER audit BEFORE INSERT ON orders FOR EACH ROW EXECUTE FUNCTION audit();
CREATE POLICY own ON orders USING (id > 0); ALTER TABLE orders ENABLE ROW LEVEL SECURITY;
GRANT SELECT ON orders TO app, lease; GRANT EXECUTE ON FUNCTION audit TO lease;
SELECT lo_from_bytea(7, 'scan');
"""


def start(machine, user="postgres", login="trust", around="exec"):
    machine.run(f"""install -d -o postgres /srv/pg; echo right >/srv/password
        {AS_OWNER} {BIN}/initdb -N -U {user} -A {login} --pwfile /srv/password /srv/pg""")
    server = f"{around} {AS_OWNER} {BIN}/postgres -D /srv/pg -k /tmp -c fsync=off"
    machine.serve(server, until=f"{BIN}/pg_isready -h /tmp")


def sql(text, database="shop"):
    return f"{BIN}/psql -q -h /tmp -U postgres -v ON_ERROR_STOP=1 {database} <<'END'\n{text}\nEND\n"


@pytest.fixture
def shop(machine):
    start(machine)
    machine.run(sql("CREATE DATABASE shop", "postgres") + sql(SHOP))
    return machine


def test_a_right_restore_loses_nothing_and_neither_does_the_end_of_a_lease(shop):
    restore = f"{BIN}/pg_dump -h /tmp -U postgres --clean --create shop >/tmp/dump\n" + sql(r"\i /tmp/dump", "postgres")
    additions = sql("DROP OWNED BY lease; DROP ROLE lease; CREATE INDEX ON orders (note)")
    assert shop.losses(restore + additions, "postgres") == {}


def test_each_loss_of_data_or_structure_is_seen(shop):
    damage = """DROP EXTENSION unaccent; SELECT lo_unlink(oid) FROM pg_largeobject_metadata;
        DELETE FROM orders WHERE id = 1;
        ALTER TABLE orders DISABLE TRIGGER audit, DISABLE ROW LEVEL SECURITY, ALTER note DROP DEFAULT;
        DROP POLICY own ON orders; DROP INDEX by_state; REVOKE SELECT ON orders FROM app; REVOKE app FROM editor;
        CREATE OR REPLACE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
        CREATE OR REPLACE VIEW unpaid AS SELECT id FROM orders; SELECT setval('orders_id_seq', 1);"""
    assert shop.losses(sql(damage), "postgres") == {
        "role editor": ["belongs to app"],
        "definition of extension unaccent": ["all"],
        "definition of function audit()": ["content"],
        "sequence orders_id_seq": ["position"],
        "view unpaid": ["view unpaid"],
        "table of large objects": ["1 rows", "grants SELECT on 7 to postgres", "grants UPDATE on 7 to postgres"],
        "table orders": [
            *["1 rows", "column note", "grants SELECT to app", "index by_state"],
            *["policy own", "row security orders", "trigger audit"],
        ],
    }


def test_it_logs_in_as_the_container_was_configured_though_the_process_has_forgotten_that(machine):
    bundle = "/run/containerd/io.containerd.runtime.v2.task/k8s.io/1"
    machine.run(f"mkdir -p {bundle}")
    start(machine, "album", "scram-sha-256", f"echo -n $$ >{bundle}/init.pid; exec unshare --mount")
    refused = machine.read("postgres")
    assert "no password supplied" in refused["server PostgreSQL"]["doubt"] and len(refused.unread) == 1
    variables = '["POSTGRES_USER=album", "POSTGRES_PASSWORD_FILE=/srv/password"]'
    machine.run(f"cat >{bundle}/config.json", f'{{"process": {{"env": {variables}}}}}')
    read = machine.read("postgres", "files")
    assert read.unread == [] and "role album" in read


def test_its_files_are_one_item_but_for_its_settings(shop):
    read = shop.read("postgres", "folders", folders=["/srv/pg"])
    assert read["folder /srv/pg"]["server"] == "box: server PostgreSQL"
    assert "file /srv/pg/pg_hba.conf" in read and "file /srv/pg/PG_VERSION" not in read


def test_what_a_lease_has_made_may_get_another_owner_but_a_lease_must_not_become_one(shop):
    made = """GRANT CREATE ON SCHEMA public TO lease; SET ROLE lease; CREATE TABLE made (id serial, lease int);
        GRANT SELECT ON made TO app; CREATE FUNCTION one() RETURNS int RETURN 1; CREATE TYPE mood AS ENUM ();"""
    shop.run(sql(made))
    assert shop.losses(sql("REASSIGN OWNED BY lease TO app; DROP OWNED BY lease"), "postgres") == {}
    assert shop.losses(sql("ALTER FUNCTION one OWNER TO lease; ALTER TABLE made DROP lease"), "postgres") == {
        "definition of function one()": ["has an owner that does not expire"],
        "table made": ["column lease"],
    }


def test_a_sequence_is_compared_by_its_next_value(shop):
    assert shop.losses(sql("ALTER SEQUENCE orders_id_seq RESTART WITH 3"), "postgres") == {}
    lost = shop.losses(sql("SELECT setval('orders_id_seq', 2, false)"), "postgres")
    assert lost == {"sequence orders_id_seq": ["position"]}


def test_of_an_extensions_tables_only_the_rows_that_a_dump_has_are_compared(shop):
    own = """CREATE TABLE metadata AS SELECT unnest('{uuid,mine}'::text[]) AS key; CREATE TABLE runs AS SELECT 1;
        ALTER EXTENSION unaccent ADD TABLE metadata; ALTER EXTENSION unaccent ADD TABLE runs;
        UPDATE pg_extension SET extconfig = ARRAY['metadata'::regclass], extcondition = ARRAY[$$WHERE key <> 'uuid'$$]
        WHERE extname = 'unaccent';"""
    shop.run(sql(own))
    assert shop.losses(sql("TRUNCATE runs; DELETE FROM metadata WHERE key = 'uuid'"), "postgres") == {}
    assert shop.losses(sql("TRUNCATE metadata"), "postgres") == {"table metadata": ["1 rows"]}


def test_around_a_change_it_tells_partitions_and_required_columns(shop):
    tables = """CREATE TABLE log (year int NOT NULL, id serial, number int GENERATED ALWAYS AS IDENTITY, note text)
            PARTITION BY RANGE (year);
        CREATE TABLE past PARTITION OF log DEFAULT PARTITION BY RANGE (year);
        CREATE TABLE rest PARTITION OF past DEFAULT;"""
    shop.run(sql(tables))
    read = shop.read("postgres", isForChange=True)
    assert read["table log"]["requiredColumns"] == ["year"]
    assert read["table rest"]["partitionOf"] == ["past", "log"]
    shop.run(sql("ALTER TABLE log DETACH PARTITION past"))
    assert shop.read("postgres", isForChange=True)["table rest"]["partitionOf"] == ["past"]


class PostgreSQL(Database):
    readers = ("postgres",)
    subtle = ["INSERT INTO", "(a > 0 OR (b", "tags TYPE text", "DROP POLICY", "FOR ROLE app", "NO FORCE"]
    subtle += ["REPLICA IDENTITY", "NOBYPASSRLS", "ROLE app RESET", "OPTION FOR SELECT", "ROLE ALL RESET"]
    subtle += ["OBJECT 8 OWNER", "METHOD heap", "log1 DISABLE", "DISABLE TRIGGER ALL"]
    EMPTY = r"""SELECT 'DROP SUBSCRIPTION feed' FROM pg_subscription \gexec
        \c template1
        DROP DATABASE shop; DROP TABLESPACE IF EXISTS fast;
        SELECT format('DROP OWNED BY %I; DROP ROLE %1$I', rolname) FROM pg_roles WHERE oid >= 16384 \gexec
        """
    # The raw rows of all tables, and those of the catalogues that are younger than the server.
    ORACLE = r"""\pset tuples_only
        \pset format unaligned
        SELECT format($$SELECT %L, to_jsonb(t) - '{relfilenode,relpages,reltuples,relallvisible,relfrozenxid,
                relminmxid,log_cnt}'::text[] FROM (SELECT * FROM ONLY %1$s WHERE %s) t$$, oid::regclass,
            CASE WHEN oid < 16384 THEN 'xmin::text::int > ' || :born ELSE 'true' END)
        FROM pg_class WHERE relkind IN ('r', 'S') AND relname !~ '^(sql_|pg_statistic$)' \gexec"""

    def start(self):
        start(self.machine)
        self.born = self.machine.run(sql("COPY (SELECT txid_current()) TO STDOUT", "postgres"))
        # Each database costs a dump for each reading.
        only_one = sql("ALTER DATABASE postgres RENAME TO shop", "template1")
        self.machine.run("install -d -o postgres /srv/fast\n" + only_one)

    def fill(self, random):
        self.machine.run(sql(f"{self.EMPTY}CREATE DATABASE shop;\n\\c shop\n{self.script(random)}"))

    def restore(self, random):
        login = "-h /tmp -U postgres"
        self.machine.run(
            f"{BIN}/pg_dumpall {login} -g | grep -vx 'CREATE ROLE postgres;' >/tmp/globals\n"
            f"{BIN}/pg_dump {login} --no-sync -Fc -f /tmp/dump shop\n"
            + sql(self.EMPTY + r"\i /tmp/globals")
            + f"{BIN}/pg_restore {login} --exit-on-error --create -d template1 /tmp/dump"
        )

    def apply(self, damage):
        super().apply(sql(f"BEGIN; {damage}; COMMIT"))

    def oracle(self):
        return self.machine.run(sql(f"\\set born {self.born}{self.ORACLE}")).splitlines()

    def outlasts_restore(self, fact):
        return not fact.startswith("pg_")


def test_generated(generate):
    generate(PostgreSQL)


def test_a_login_has_the_rights_of_each_role_that_it_can_become(shop):
    shop.run(
        sql("""GRANT SELECT ON orders TO app; CREATE ROLE admin SUPERUSER;
        CREATE ROLE reader LOGIN NOINHERIT IN ROLE app; CREATE ROLE deputy LOGIN IN ROLE admin;
        CREATE ROLE watcher LOGIN IN ROLE pg_monitor; CREATE ROLE leased LOGIN VALID UNTIL 'tomorrow' IN ROLE app;""")
    )
    rights = {(one["holder"], one["deed"]) for one in shop.read("postgres").answer["rights"]}
    assert {("box: role reader", "read tables of shop"), ("box: role deputy", "act as a superuser")} <= rights
    assert not any("watcher" in holder or "lease" in holder for holder, _ in rights)
