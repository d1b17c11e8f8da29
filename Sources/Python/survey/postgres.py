"""Reads each PostgreSQL server of a machine with that server's own psql, also inside a container."""

import itertools
import json
import os
import re
from collections import defaultdict
from collections.abc import Iterator

from configuration import Configuration
from place import Json, Place, Unreadable, label
from processes import Process
from rows import DATABASE_KINDS, add_tables, definition

# The same rows must give the same text, whatever a restored database has for defaults.
OPTIONS = "-c timezone=UTC -c datestyle=ISO -c bytea_output=hex -c lock_timeout=5s -c jit=off -c search_path=public"
# A role that expires is a lease, such as Vault makes. From version 16 on, its maker belongs to it.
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
    'leases', ARRAY(SELECT quote_ident(rolname) FROM pg_roles WHERE NOT {LASTING}),
    'roles', ARRAY(
        SELECT json_build_object('name', rolname, 'states', ARRAY(
            SELECT 'belongs to ' || rolname FROM pg_auth_members JOIN pg_roles g ON g.oid = roleid
                WHERE member = r.oid AND {LASTING}
            UNION SELECT 'is a superuser' WHERE rolsuper UNION SELECT 'may create roles' WHERE rolcreaterole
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
    'qualified', format('%I.%I', nspname, relname),
    'states', {grants("relacl", "r", "relowner")} || ARRAY(SELECT 'is filled' WHERE relkind = 'm' AND relispopulated),
    'columns', ARRAY(
        SELECT attname FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum),
    'position', (SELECT coalesce(pg_sequence_last_value(c.oid), 0) FROM pg_sequence WHERE seqrelid = c.oid
        AND seqincrement > 0 AND NOT seqcycle AND relpersistence = 'p' AND NOT pg_is_in_recovery()))
    FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
    WHERE relkind IN ('r', 'p', 'v', 'm', 'S') AND nspname !~ '^(pg_|information_schema$)'
    ORDER BY relpages, relname))"""
LARGE_OBJECTS = {
    "name": "of large objects",
    "source": "(SELECT oid, md5(lo_get(oid)) FROM pg_largeobject_metadata) o",
    "columns": ["oid", "content"],
    "states": [],
    "keys": {},
}
DUMP = ("--no-password", "--schema-only", "--create", "--no-blobs", "--no-comments", "--lock-wait-timeout=5000")
# What pg_dump writes above each object, and the lines between objects.
HEADING = re.compile(r"^--\n-- Name: (.*); Type: ([A-Z ]+); Schema: (.*); Owner: .*\n--\n", re.MULTILINE)
BETWEEN = re.compile(r"(SET \w+ = |SELECT pg_catalog\.set_config|\\|--)")
QUALIFIED = re.compile(r'(?:\w+|"(?:[^"]|"")+")\.(?:\w+|"(?:[^"]|"")+")')
OF_A_RELATION = re.compile(
    r"(FOREIGN )?TABLE.*|.*(VIEW|CONSTRAINT)|SEQUENCE.*|INDEX.*|TRIGGER|POLICY|RULE|DEFAULT|ROW .*"
)


def structure(dump: str, relations: set[str], leases: list[str]) -> dict[str | None, dict[str, str]]:
    """The digests of all that a dump of the schema defines, by the relation that it belongs to."""
    found: dict[str | None, dict[str, str]] = defaultdict(dict)
    pieces = HEADING.split(dump)[1:]
    for name, kind, schema, sql in zip(*[iter(pieces)] * 4, strict=True):
        lines = [line for line in sql.splitlines() if line and not BETWEEN.match(line)]
        lines = [line for line in lines if not any(f" {lease}" in line for lease in leases)]
        relation = next((one for one in QUALIFIED.findall(sql) if one in relations), None)
        if relation and kind == "ACL" and re.match("TABLE|COLUMN|SEQUENCE", name):
            # The catalogue has given the grants on all of it.
            if name.startswith("COLUMN"):
                found[relation][f"grants on {name.partition(' ')[2]}"] = definition("\n".join(lines))
        elif relation and kind == "TABLE":
            # It may gain columns.
            for line in (line for line in lines if line.startswith("    ")):
                words = re.findall(r'"(?:[^"]|"")+"|\S+', line)
                part = f"constraint {words[1]}" if words[0] == "CONSTRAINT" else f"column {words[0]}"
                found[relation][part] = definition(line)
        elif relation and OF_A_RELATION.fullmatch(kind):
            lines = [line for line in lines if " OWNER TO " not in line]
            part = f"{kind.lower().removeprefix('fk ')} {name.split()[-1]}"
            found[relation][part] = definition("\n".join(lines))
        elif lines and kind != "DATABASE" and not name.startswith("DATABASE "):
            within = "" if schema in ("-", "public") else f" in schema {schema}"
            found[None][f"{kind.lower()} {name}{within}"] = definition("\n".join(lines))
    return found


class Server:
    """A server, and a way in as its superuser."""

    def __init__(self, place: Place, process: Process, port: str, socket: str) -> None:
        self.place, self.process = place, process
        self.variables = {
            "PGHOST": socket or "127.0.0.1",
            "PGPORT": port,
            "PGCLIENTENCODING": "SQL_ASCII",
            "PGOPTIONS": OPTIONS,
        }

    def log_in(self) -> Json:
        """Tries the logins that it was configured with, as the owner of its data, and returns the answer to SERVER."""
        configured = Configuration(self.place, self.process)
        accounts = (line.split(":") for line in configured.text("/etc/passwd").splitlines())
        owner = [words[0] for words in accounts if words[2:3] == [str(self.process.status("cwd").st_uid)]]
        users = [*configured.values("POSTGRES_USER"), "postgres", *configured.values(r"P(G|OSTGRES)\w*USER(NAME)?")]
        passwords = configured.values(r"P(G|OSTGRES)\w*PASSWORD") or [""]
        errors = []
        for database, user, password in itertools.product(
            ("postgres", "template1"), dict.fromkeys(users + owner), passwords
        ):
            self.variables |= {"PGUSER": user, "PGPASSWORD": password}
            try:
                answer: Json = json.loads(self.text(database, SERVER))
                return answer
            except Unreadable as error:
                errors.append(error)
        raise errors[0]

    def lines(self, database: str, script: str, program: str = "psql", *options: str) -> Iterator[bytes]:
        owner, path = self.process.status("cwd"), f"{os.path.dirname(self.process.link('exe'))}/{program}"
        options = options or ("-XAtqw", "--set=ON_ERROR_STOP=1")
        command = self.process.beside(path, *options, user=owner.st_uid, group=owner.st_gid)
        return self.place.lines(command, script, self.variables | {"PGDATABASE": database})

    def text(self, database: str, script: str, *command: str) -> str:
        return b"".join(self.lines(database, script, *command)).decode(errors="replace")

    def read_database(self, name: str, item: Json, leases: list[str]) -> None:
        relations = json.loads(self.text(name, RELATIONS))
        dump = self.text(name, "", "pg_dump", *DUMP)
        parts = structure(dump, {one["qualified"] for one in relations}, leases)
        for what, digest in parts[None].items():
            self.place.add_within(item, "definition", f"of {what}", facts={"content": digest})
        most, tables = self.place.room["rows"], []
        for one in relations:
            keys = {"facts": one["facts"], "parts": parts[one["qualified"]]}
            if one["hasRows"]:
                tables.append(one | {"source": f"ONLY {one['name']}", "keys": keys})
            else:
                self.place.add_within(item, one["kind"], one["name"], one["states"], position=one["position"], **keys)
        tables = [one | {"most": most} for one in (*tables, LARGE_OBJECTS)]
        script = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;\n" + "".join(
            f"SELECT count(*) AS n FROM {one['source']} \\gset\n\\echo :n\n"
            f"COPY (SELECT '', * FROM {one['source']} WHERE :n BETWEEN 1 AND {most}) TO STDOUT;\n"
            for one in tables
        )
        add_tables(self.place, item, tables, self.lines(name, script + "COMMIT;"))


def read_server(place: Place, process: Process) -> None:
    port, socket = process.read("cwd/postmaster.pid").split("\n")[3:5]
    on_port = "" if port == "5432" else f" on port {port}"
    item = place.add_server(process, "PostgreSQL{where}" + on_port, isExtra=True)
    home, where = item["place"], item["name"].removeprefix("PostgreSQL")
    with place.reading(item, *DATABASE_KINDS):
        server = Server(place, process, port, socket)
        found = server.log_in()
        item["isExtra"] = False
        about = {"engine": "postgres", "port": port, "user": server.variables["PGUSER"], "where": where.strip()}
        about |= {"standbyOf" if found["isStandby"] else "primaryOf": found["cluster"]}
        item["about"] |= about
        if found["isConnecting"]:
            place.survey["starting"].append(f"the standby on {place.name} does not follow its primary")
        for role in found["roles"]:
            place.add("role", role["name"] + where, role["states"], place=home, server=label(item))
        for one in found["databases"]:
            keys = {"facts": one["facts"], "about": about | {"database": one["name"]}, "server": label(item)}
            database = place.add("database", one["name"] + where, one["states"], place=home, **keys)
            with place.reading(database, "table", "view", "sequence", "definition"):
                server.read_database(one["name"], database, found["leases"])


def read(place: Place) -> None:
    for process in place.servers("postgres", "postmaster"):
        with place.reading("PostgreSQL", *DATABASE_KINDS, place=place.home(process)[0]):
            read_server(place, process)
