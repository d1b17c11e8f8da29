"""Reads each PostgreSQL server of a machine with that server's own psql, also inside a container."""

import json
import os
from collections.abc import Iterator

from place import Json, Place, Process
from rows import DATABASE_KINDS, add_tables

# The same rows must give the same text, whatever a restored database has for defaults.
OPTIONS = "-c timezone=UTC -c datestyle=ISO -c bytea_output=hex -c lock_timeout=5s -c jit=off -c search_path=public"
# A role that expires is a lease, such as Vault makes.
LASTING = "coalesce(rolvaliduntil, 'infinity') = 'infinity'"


def grants(acl: str, kind: str, owner: str) -> str:
    """SQL for an object's states: what others may do with it, and whether everybody may."""
    given = f"aclexplode(coalesce({acl}, acldefault('{kind}', {owner})))"
    return f"""ARRAY(
        SELECT format('grants %s to %s', privilege_type, coalesce(rolname, 'PUBLIC'))
        FROM {given} LEFT JOIN pg_roles r ON r.oid = grantee WHERE grantee <> {owner} AND {LASTING}
        UNION SELECT 'keeps PUBLIC out' WHERE NOT EXISTS (SELECT FROM {given} WHERE grantee = 0))"""


SERVER = f"""SELECT json_build_object(
    'cluster', (pg_control_system()).system_identifier::text, 'isStandby', pg_is_in_recovery(),
    'isConnecting', pg_is_in_recovery() AND current_setting('primary_conninfo', true) <> ''
        AND NOT EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming'),
    'roles', ARRAY(
        SELECT json_build_object('name', rolname, 'states', ARRAY(
            SELECT 'belongs to ' || pg_get_userbyid(roleid) FROM pg_auth_members WHERE member = r.oid
            UNION SELECT 'logs in' WHERE rolcanlogin UNION SELECT 'has a password' WHERE rolpassword IS NOT NULL))
        FROM pg_authid r WHERE rolname !~ '^pg_' AND {LASTING}),
    'databases', ARRAY(
        SELECT json_build_object('name', datname, 'states', {grants("datacl", "d", "datdba")}, 'facts',
            json_build_object('owner', pg_get_userbyid(datdba), 'encoding', pg_encoding_to_char(encoding)))
        FROM pg_database WHERE datallowconn AND NOT datistemplate ORDER BY datname))"""

# An unlogged table is emptied by any crash. A standby's sequences run ahead of its primary's.
RELATIONS = f"""SELECT to_json(ARRAY(SELECT json_build_object(
    'name', c.oid::regclass::text,
    'kind', CASE WHEN relkind = 'S' THEN 'sequence' WHEN relkind IN ('r', 'p') THEN 'table' ELSE 'view' END,
    'hasRows', relkind = 'r' AND relpersistence = 'p',
    'facts', json_build_object('owner', pg_get_userbyid(relowner)),
    'states', {grants("relacl", "r", "relowner")} || ARRAY(
        SELECT 'has index ' || indexrelid::regclass FROM pg_index WHERE indrelid = c.oid AND indisvalid
        UNION SELECT 'has constraint ' || conname FROM pg_constraint WHERE conrelid = c.oid AND contype IN ('c', 'f')
        UNION SELECT 'fires trigger ' || tgname FROM pg_trigger
            WHERE tgrelid = c.oid AND NOT tgisinternal AND tgenabled <> 'D'),
    'columns', ARRAY(
        SELECT attname FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum),
    'position', (SELECT coalesce(pg_sequence_last_value(c.oid), 0) FROM pg_sequence WHERE seqrelid = c.oid
        AND seqincrement > 0 AND NOT seqcycle AND relpersistence = 'p' AND NOT pg_is_in_recovery()))
    FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
    WHERE relkind IN ('r', 'p', 'v', 'm', 'S') AND nspname !~ '^(pg_|information_schema$)'
    ORDER BY relpages, relname))"""


class Server:
    def __init__(self, place: Place, process: Process) -> None:
        self.place = place
        self.port, socket = process.read("cwd/postmaster.pid").split("\n")[3:5]
        owner = os.stat(f"/proc/{process.pid}/cwd")
        psql = [f"{os.path.dirname(process.link('exe'))}/psql", "-XAtqw", "--set=ON_ERROR_STOP=1"]
        self.command = process.beside(*psql, user=owner.st_uid, group=owner.st_gid)
        self.variables = {
            "PGHOST": socket or "127.0.0.1",
            "PGPORT": self.port,
            "PGUSER": process.setting("POSTGRES_USER", "PGUSER") or "postgres",
            "PGPASSWORD": process.setting("POSTGRES_PASSWORD", "PGPASSWORD"),
            "PGCLIENTENCODING": "SQL_ASCII",
            "PGOPTIONS": OPTIONS,
        }

    def lines(self, database: str, script: str) -> Iterator[bytes]:
        return self.place.lines(self.command, script, self.variables | {"PGDATABASE": database})

    def text(self, database: str, query: str) -> str:
        return b"".join(self.lines(database, query)).decode(errors="replace")

    def read_database(self, name: str, item: Json) -> None:
        most, tables = self.place.room["rows"], []
        for one in json.loads(self.text(name, RELATIONS)):
            if one["hasRows"]:
                tables.append(one | {"most": most})
            else:
                more = {"facts": one["facts"], "position": one["position"]}
                self.place.add_within(item, one["kind"], one["name"], one["states"], **more)
        script = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;\n" + "".join(
            f"SELECT count(*) AS n FROM ONLY {one['name']} \\gset\n\\echo :n\n"
            f"COPY (SELECT '', * FROM ONLY {one['name']} WHERE :n BETWEEN 1 AND {most}) TO STDOUT;\n"
            for one in tables
        )
        if tables:
            add_tables(self.place, item, tables, self.lines(name, script + "COMMIT;"))


def read_server(place: Place, process: Process, home: str, where: str) -> None:
    server = Server(place, process)
    where += "" if server.port == "5432" else f" on port {server.port}"
    found = json.loads(server.text("postgres", SERVER))
    about = {"engine": "postgres", "port": server.port, "user": server.variables["PGUSER"]}
    about |= {"path": process.link("cwd"), "where": where.strip()}
    about |= {"standbyOf" if found["isStandby"] else "primaryOf": found["cluster"]}
    place.add("server", f"PostgreSQL{where}", ["runs"], place=home, about=about)
    if found["isConnecting"]:
        place.survey["starting"].append(f"the standby on {place.name} does not follow its primary")
    for role in found["roles"]:
        place.add("role", role["name"] + where, role["states"], place=home)
    for one in found["databases"]:
        more = {"place": home, "facts": one["facts"], "about": about | {"database": one["name"]}}
        item = place.add("database", one["name"] + where, one["states"], **more)
        with place.reading(f"database {item['name']}", "table", "view", "sequence", place=home):
            server.read_database(one["name"], item)


def read(place: Place) -> None:
    for process in place.servers("postgres", "postmaster"):
        home, where = place.home(process)
        with place.reading(f"PostgreSQL{where}", *DATABASE_KINDS, place=home):
            read_server(place, process, home, where)
