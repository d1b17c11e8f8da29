"""Reads each PostgreSQL server of a machine with that server's own psql, also inside a container."""

import functools
import itertools
import json
import os
import re
import time
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor

import archiving
import conversions
import postgres_rights
import refusals
import row_rules
import statements as watched
from configuration import Configuration
from large_tables import Table
from place import Json, Place, Unreadable, label
from processes import Process
from rows import DATABASE_KINDS, WORD, Words, add_details, definition, parse, position, printed_rows, table_parts

# The same rows must give the same text, whatever a restored database has for defaults.
OPTIONS = (
    "-c timezone=UTC -c datestyle=ISO -c intervalstyle=postgres -c extra_float_digits=3 -c bytea_output=hex"
    " -c lock_timeout=5s -c jit=off -c search_path=public"
)
# A role that expires is a lease, such as Vault makes. From version 16 on, its maker belongs to it.
LASTING = "coalesce(rolvaliduntil, 'infinity') = 'infinity'"


def access(acl: str, kind: str, owner: str) -> str:
    """SQL for what `add_access` needs: an object's owner, and who may do what with it."""
    return f"""'owner', (SELECT rolname FROM pg_roles r WHERE r.oid = {owner} AND {LASTING}), 'grants', ARRAY(
        SELECT json_build_array(privilege_type, coalesce(rolname, 'PUBLIC'), is_grantable)
        FROM aclexplode(coalesce({acl}, acldefault(({kind})::"char", {owner})))
        LEFT JOIN pg_roles r ON r.oid = grantee WHERE {LASTING})"""


SERVER = f"""SELECT json_build_object(
    'cluster', (pg_control_system()).system_identifier::text, 'isStandby', pg_is_in_recovery(),
    'isConnecting', pg_is_in_recovery() AND current_setting('primary_conninfo', true) <> ''
        AND NOT EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming'),
    'follows', EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming')
        AND CASE WHEN pg_is_in_recovery() THEN NOT pg_is_wal_replay_paused() END,
    'archiver', {archiving.STATE},
    'subscribers', ARRAY(SELECT datname FROM pg_database d
        WHERE datallowconn AND EXISTS (SELECT FROM pg_subscription WHERE subdbid = d.oid)),
    'logins', (SELECT left(md5(string_agg(rolpassword, '' ORDER BY rolname)), 4) FROM pg_authid WHERE {LASTING}),
    'leases', ARRAY(SELECT rolname FROM pg_roles WHERE NOT {LASTING}),
    'defaults', ARRAY(SELECT unnest(setconfig) FROM pg_db_role_setting WHERE setrole = 0 AND setdatabase = 0),
    'roles', ARRAY(
        SELECT json_build_object('name', rolname, 'states', ARRAY(
            SELECT 'belongs to ' || rolname FROM pg_auth_members JOIN pg_roles g ON g.oid = roleid
                WHERE member = r.oid AND {LASTING}
            UNION SELECT 'is a superuser' WHERE rolsuper UNION SELECT 'may create roles' WHERE rolcreaterole
            UNION SELECT 'logs in' WHERE rolcanlogin UNION SELECT 'has a password' WHERE rolpassword IS NOT NULL))
        FROM pg_authid r WHERE rolname !~ '^pg_' AND {LASTING}),
    'databases', ARRAY(
        SELECT json_build_object('name', datname, {access("datacl", "'d'", "datdba")}, 'isOpen', datallowconn,
            'isTemplate', datistemplate, 'limit', datconnlimit::text, 'encoding', pg_encoding_to_char(encoding))
        FROM pg_database WHERE datname NOT IN ('template0', 'template1') ORDER BY datname))"""

# The logical subscriptions of one database. A worker that cannot apply a change ends at once and is started again, so
# only one that has lasted counts. A subscription from a dump has no tables until its publication is refreshed.
SUBSCRIPTIONS = """SELECT to_json(ARRAY(
    SELECT json_build_object('name', subname, 'isEnabled', subenabled,
        'runs', EXISTS (SELECT FROM pg_stat_subscription w JOIN pg_stat_activity USING (pid)
            WHERE subid = s.oid AND w.relid IS NULL AND received_lsn IS NOT NULL
                AND backend_start < now() - interval '1 second'),
        'tables', (SELECT count(*) FROM pg_subscription_rel WHERE srsubid = s.oid),
        'copied', (SELECT count(*) FROM pg_subscription_rel WHERE srsubid = s.oid AND srsubstate IN ('s', 'r')))
    FROM pg_subscription s JOIN pg_database d ON d.oid = subdbid
    WHERE datname = current_database() ORDER BY subname))"""
# By default, a worker that has not reached its publisher is started again after 5 s.
SECONDS_TO_SUBSCRIBE = 8

# Prints a line of JSON for each relation, and after it a table's count and rows, or a sequence's position. Left out:
# - the rows of an unlogged table, which any crash empties, and of a materialized view, which a restore computes again;
# - the rows that an extension does not register for dumps, since it makes them itself;
# - the position of a sequence that cycles, or is on a standby, where it runs ahead of the primary's;
# - which large object a grant is on, beyond the first hundred, since there may be millions.
RELATIONS = rf"""BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;
WITH relations AS (
    SELECT relpages, relname, json_build_object(
        'name', c.oid::regclass::text, 'bare', relname, 'qualified', format('%I.%I', nspname, relname),
        'kind', CASE WHEN relkind = 'S' THEN 'sequence' WHEN relkind IN ('r', 'p') THEN 'table' ELSE 'view' END,
        {access("relacl", "CASE relkind WHEN 'S' THEN 's' ELSE 'r' END", "relowner")},
        'states', ARRAY(SELECT 'is filled' WHERE relkind = 'm' AND relispopulated), 'step', seqincrement,
        'details', ARRAY(SELECT 'is stored by ' || amname FROM pg_am WHERE oid = relam
            UNION SELECT 'fires trigger ' || tgname FROM pg_trigger
                WHERE tgrelid = c.oid AND relispartition AND tgenabled = 'O' AND tgconstraint = 0
            UNION SELECT 'checks foreign keys' WHERE relkind = 'r' AND NOT EXISTS (
                SELECT FROM pg_trigger WHERE tgrelid = c.oid AND tgisinternal AND tgenabled IN ('D', 'R'))),
        'partitionOf', ARRAY(WITH RECURSIVE above(id, height) AS (
                SELECT c.oid, 0 UNION SELECT inhparent, height + 1 FROM pg_inherits JOIN above ON inhrelid = id)
            SELECT id::regclass::text FROM above WHERE height > 0 ORDER BY height, 1),
        'requiredColumns', ARRAY(SELECT attname FROM pg_attribute JOIN pg_type t ON t.oid = atttypid
            WHERE attrelid = c.oid AND attnum > 0 AND attnotnull AND NOT relispartition
                AND NOT atthasdef AND typdefault IS NULL AND attidentity = '' ORDER BY attnum),
        'keys', json_build_object(
            'id', (SELECT attname FROM pg_attribute LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum)
                WHERE attrelid = c.oid AND NOT attisdropped
                    AND (attidentity <> '' OR pg_get_expr(adbin, adrelid) ~ '^(nextval|[\w.]*uuid\w*)\(')
                ORDER BY attnum LIMIT 1),
            'times', ARRAY(SELECT attname FROM pg_attribute JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum)
                WHERE attrelid = c.oid AND atttypid IN ('timestamp'::regtype, 'timestamptz'::regtype)
                    AND pg_get_expr(adbin, adrelid) ~* 'now|timestamp(\(|$)'),
            'targets', (SELECT coalesce(json_object_agg(attname, confrelid::regclass::text), '{{}}')
                FROM pg_constraint JOIN pg_attribute ON attrelid = conrelid AND ARRAY[attnum] = conkey
                WHERE conrelid = c.oid AND contype = 'f' AND conparentid = 0)),
        'isUnlogged', relpersistence = 'u',
        'types', ARRAY(SELECT format_type(atttypid, atttypmod) FROM pg_attribute
            WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum),
        'columnIDs', ARRAY(SELECT c.oid || '.' || attnum FROM pg_attribute
            WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum),
        'columns', ARRAY(SELECT attname FROM pg_attribute
            WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum)) AS about,
        CASE WHEN relpersistence = 'p' AND (relkind = 'r' OR NOT seqcycle AND NOT pg_is_in_recovery())
            AND (e.oid IS NULL OR c.oid = ANY (extconfig)) THEN format(
                '(SELECT * FROM ONLY %s %s) r', c.oid::regclass, extcondition[array_position(extconfig, c.oid)])
        END AS source, relkind = 'S' AS is_sequence
    FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace LEFT JOIN pg_sequence ON seqrelid = c.oid
        LEFT JOIN pg_depend ON classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e'
        LEFT JOIN pg_extension e ON e.oid = refobjid
    WHERE relkind IN ('r', 'p', 'v', 'm', 'S') AND nspname !~ '^(pg_|information_schema$)'
    UNION ALL SELECT NULL, NULL, json_build_object(
        'name', 'of large objects', 'kind', 'table', 'columns', ARRAY['oid', 'content'], 'details', ARRAY(
            SELECT DISTINCT format('grants %s on %s to %s',
                privilege_type, CASE WHEN rank <= 100 THEN o.oid::text ELSE 'others' END, coalesce(rolname, 'PUBLIC'))
            FROM (SELECT oid, lomacl, lomowner, rank() OVER (ORDER BY oid) FROM pg_largeobject_metadata) o,
                aclexplode(coalesce(lomacl, acldefault('L', lomowner)))
            LEFT JOIN pg_roles r ON r.oid = grantee WHERE {LASTING})),
        '(SELECT oid, md5(lo_get(oid)) FROM pg_largeobject_metadata) r', false)
SELECT format('SELECT %L', json_build_array(about, source)),
    CASE WHEN is_sequence THEN 'SELECT last_value, is_called::int FROM ' ELSE 'SELECT count(*) FROM ' END || source,
    CASE WHEN NOT is_sequence THEN $$COPY (SELECT '', * FROM $$ || source
        || ' WHERE (SELECT count(*) FROM ' || source || ') <= ' || :most || ') TO STDOUT' END
FROM relations ORDER BY relpages, relname \gexec
COMMIT;"""
# For each table: its columns, its unique indexes, and the other constraints that its old rows have had to meet.
RULES = """SELECT json_object_agg(c.oid::regclass::text, json_build_array(
    ARRAY(SELECT json_build_array(attname, format_type(atttypid, atttypmod), attnotnull, atthasdef OR attidentity <> '')
        FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped),
    ARRAY(SELECT json_build_array(
            ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = c.oid AND attnum = ANY (indkey[:indnkeyatts - 1])),
            substring(pg_get_indexdef(indexrelid) FROM ' USING (.*(?: WHERE | NULLS NOT |\\(.*\\().*)'))
        FROM pg_index WHERE indrelid = c.oid AND indisunique),
    ARRAY(SELECT json_build_array(
            ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = c.oid AND attnum = ANY (conkey)),
            nullif(confrelid, 0)::regclass::text, pg_get_constraintdef(k.oid))
        FROM pg_constraint k WHERE conrelid = c.oid AND convalidated AND contype NOT IN ('p', 'u', 'n', 't'))))
FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
WHERE relkind IN ('r', 'p') AND nspname !~ '^(pg_|information_schema$)'"""
DUMP = ("pg_dump", "--no-password", "--schema-only", "--create", "--no-blobs", "--lock-wait-timeout=5000")
# A password that is set again has another salt, so only `has a password` is compared.
GLOBALS = ("pg_dumpall", "--no-password", "--globals-only", "--no-role-passwords")
# What pg_dump writes above each object, and the lines between objects.
HEADING = re.compile(r"(?m)^--\n-- Name: (.*); Type: ([A-Z ]+); Schema: (.*); Owner: (.*?)(; Tablespace: .*)?\n--\n")
BETWEEN = re.compile(r"SET \w+ = [^$]*;$|SELECT pg_catalog\.set_config|\\(connect|(un)?restrict|encoding) |--|$")
# A comment or a command of psql, or else a statement as the first group.
STATEMENT = re.compile(r"""(?:--|\\).*|(\w(?:[^;'"]|'[^']*'|"[^"]*")*);""")
NAME = r'(?:\w+|"(?:[^"]|"")+")'
OWNER = re.compile(rf"(?m)^ALTER [A-Z ]+ (.*) OWNER TO {NAME};$")
OF_A_RELATION = re.compile(
    r"(FOREIGN )?TABLE.*|.*(VIEW|CONSTRAINT)|SEQUENCE.*|INDEX.*|TRIGGER|POLICY|RULE|DEFAULT|ROW .*"
)
CAST = rf"::(?:\w+ varying|double precision|\w+ with(?:out)? time zone|{NAME}(?:\.{NAME})?)(?:\([\d,]+\))?(?:\[\])?"
WORD_OR_CAST = re.compile(WORD.pattern.replace("|(", f"|({CAST}|", 1), re.DOTALL)
# A constant without a name, as in the second half of a UNION, is named after its type once it has been loaded.
NAMED_BY_TYPE = re.compile(rf'(?=::(?:\w+\.)?"?(\w+))({CAST}) AS "?(?:\1|(?:int|float)\d|varchar|bool|time\w*tz)\b"?')


def settled(words: Words, depth: int = 0) -> Words:
    """Undoes what the server spells differently once a definition has been dumped and loaded; `depth` counts `[`."""
    found: Words = []
    for word in words:
        if isinstance(word, list):
            inner = settled(word, depth)
            # BETWEEN is dumped as `(a AND b)`, which is then merged into the AND around it.
            joiners = [[one for one in ("AND", "OR") if one in level] for level in (words, inner)]
            is_merged = not found and len(joiners[0]) == 1 and joiners[0] == joiners[1] and words[1] in joiners[0]
            is_one = len(inner) == 1 or inner[:1] == ["ARRAY"] and inner[-1] == "]"
            found += inner if is_merged or is_one else [inner]
        # The cast of an array moves to its elements.
        elif not (word.startswith("::") and (depth or found[-1:] == ["]"])):
            depth += (word == "[") - (word == "]")
            found.append(word)
    return found


def words_of(sql: str) -> Words:
    return parse(NAMED_BY_TYPE.sub(r"\2", sql), WORD_OR_CAST)


def unquoted(name: str) -> str:
    return name[1:-1].replace('""', '"') if name.startswith('"') else name


def statements(sql: str, leases: set[str]) -> str:
    """A piece of a dump without the lines between objects, and those that give something to a lease."""

    def lasts(line: str) -> bool:
        roles = re.findall(rf"\b(?:TO|FROM|ROLE|FOR|GRANT|AUTHORIZATION) (?=({NAME}))", line) if leases else []
        return leases.isdisjoint(map(unquoted, roles))

    lines = sql.split("\n")
    while lines and BETWEEN.match(lines[-1]):
        lines.pop()
    return "\n".join(filter(lasts, lines)).strip()


def add_owner(item: Json, owner: str | None) -> None:
    """What a lease has made gets another owner when the lease ends, so then there is none to compare."""
    if owner:
        item.setdefault("facts", {})["owner"] = owner
        item.setdefault("states", []).append("has an owner that does not expire")


def add_access(item: Json, owner: str | None, grants: list[tuple[str, str, bool]]) -> None:
    states = {f"grants {what} to {role}" for what, role, _ in grants if role != owner}
    states |= set() if any(role == "PUBLIC" for _, role, _ in grants) else {"keeps PUBLIC out"}
    item.setdefault("states", []).extend(sorted(states))
    add_owner(item, owner)
    add_details(item, (f"grants {what} to {role}" for what, role, _ in grants))
    add_details(item, (f"lets {role} grant {what}" for what, role, may in grants if may and role != owner))


def add_globals(server: Json, roles: dict[str, Json], dump: str, leases: set[str]) -> None:
    """Gives each statement of pg_dumpall to its role, or else to the server."""
    for sql in filter(None, STATEMENT.findall(dump)):
        # A restore may be done by another role than the one that has granted something.
        sql, named = re.sub(rf" GRANTED BY {NAME}$", "", sql), re.search(rf"\b(?:ROLE|TO) ({NAME})", sql)
        if sql.startswith(("SET ", "CREATE ROLE")) or not statements(sql.split("\n")[0], leases):
            continue
        item = roles.get(unquoted(named[1]), server) if named else server
        if attributes := re.match(rf"ALTER ROLE {NAME} WITH (.*?)(?: CONNECTION LIMIT (\d+))?(?: VALID .*)?$", sql):
            # SERVER has asked for three of them.
            rights = (one for one in attributes[1].split() if not re.match("NO|SUPERUSER|CREATEROLE|LOGIN", one))
            add_details(item, (f"has {one}" for one in rights), facts={"connection limit": attributes[2] or "-1"})
        elif sql.startswith(("GRANT", "REVOKE")):
            # SERVER has asked for plain memberships.
            add_details(item, [f"has {sql}"] * bool(re.search(" (ON|WITH) ", sql)))
        else:
            # Its name ends before any value.
            add_details(item, parts={re.split(r" (?:TO|IS|OWNER) | \(|'", sql)[0]: definition(sql)})


class Schema:
    """Gives each entry of pg_dump to the item of its relation, or else makes an item of it."""

    def __init__(self, place: Place, database: Json, leases: set[str]) -> None:
        self.place, self.database, self.leases = place, database, leases
        # By their qualified names: the items, and the names that headings have for them.
        self.relations: dict[str, tuple[Json, str]] = {}
        self.definitions: dict[str, Json] = {}

    def read(self, dump: str) -> None:
        revoked = set(re.findall(r"(?m)^REVOKE .* ON [A-Z ]+ (.*) FROM ", dump))
        item = self.database
        for name, kind, schema, owner, space, entry in zip(*[iter(HEADING.split(dump)[1:])] * 6, strict=True):
            sql = statements(OWNER.sub("", entry), self.leases)
            relation = next((one for one in re.findall(rf"{NAME}\.{NAME}", sql) if one in self.relations), None)
            # The catalogue has given a database's grants, and a plain dump does not have its comment.
            if not (sql or OWNER.search(statements(entry, self.leases))) or name.startswith("DATABASE "):
                continue
            if kind == "COMMENT":
                # It follows its object. The server writes these two itself.
                if not re.match("EXTENSION |SCHEMA public$", name):
                    add_details(item, parts={f"the comment on {name}": definition(sql)})
            elif kind == "DATABASE":
                add_details(self.database, parts={"its locale and tablespace": definition(sql)})
                if self.place.is_for_change:
                    options = re.findall(r"(\w+) = '?([\w.@-]+)", sql)
                    self.database["plainValues"] = {f"its {key.lower()}": value for key, value in options}
            elif relation and OF_A_RELATION.fullmatch(name.replace("COLUMN", "TABLE") if kind == "ACL" else kind):
                item, bare = self.relations[relation]
                self.add_part(item, kind, name.removeprefix(f"{bare} "), sql + (space or ""))
            else:
                within = "" if schema in ("-", "public") else f" in schema {schema}"
                item = self.add_definition(f"of {kind.lower()} {name}{within}", kind, sql)
                if owned := OWNER.search(entry):
                    add_owner(item, None if owner in self.leases else owner)
                    if kind.startswith("OPERATOR") and owner not in self.leases:
                        add_details(item, facts={f"the owner of {owned[1]}": owner})
                    add_details(item, ["has its default grants"] * (owned[1] not in revoked))

    def add_part(self, item: Json, kind: str, name: str, sql: str) -> None:
        if kind == "TABLE":
            parts = {part: definition(settled(words)) for part, words in table_parts(words_of(sql)).items()}
            add_details(item, parts={"its settings": parts.pop("its settings")})
            item["parts"] |= parts
        elif kind != "ACL":
            item["parts"][f"{kind.lower().removeprefix('fk ')} {name}"] = definition(settled(words_of(sql)))
        # The catalogue has given the grants on all of it.
        elif name.startswith("COLUMN"):
            item["states"] += self.grants(sql)

    def add_definition(self, name: str, kind: str, sql: str) -> Json:
        """Entries can share a name, as the forms of an operator do, or the default privileges of two roles."""
        if name not in self.definitions:
            self.definitions[name] = self.place.add_within(self.database, "definition", name, facts={})
        item = self.definitions[name]
        if kind.endswith("ACL"):
            item.setdefault("states", []).extend(self.grants(sql))
        else:
            if kind == "DATABASE PROPERTIES":
                sql = "\n".join(sorted(line for line in sql.split("\n") if not BETWEEN.match(line)))
            item["facts"]["content"] = definition([item["facts"].get("content"), settled(words_of(sql))])
        return item

    @staticmethod
    def grants(sql: str) -> list[str]:
        return [f"has {line.rstrip(';')}" for line in sql.split("\n") if "SESSION AUTHORIZATION" not in line]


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
                return answer | {"entrance": database}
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

    def converted_rows(
        self, database: str, table: Table, source: str, types: list[str] | None, printed: Iterator[bytes], most: int
    ) -> Iterator[bytes] | None:
        """A table's count and rows in the types of the first survey, in the place of those that `printed` has next."""
        if not self.place.is_for_change or not types:
            return None
        columns = conversions.columns_as_before(
            table, source, types, self.place.is_first, lambda sql: self.text(database, sql)
        )
        if columns is None:
            return None
        count = int(next(printed))
        for _ in range(count if count <= most else 0):
            next(printed)
        counting = f"SELECT count(*) FROM {source}"
        rows = f"COPY (SELECT '', {', '.join(columns)} FROM {source} WHERE ({counting}) <= {most}) TO STDOUT"
        return self.lines(database, f"BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; {counting};\n{rows};")

    def add_rules_and_statements(self, database: str, tables: dict[str, Json]) -> None:
        """Gives the keys of each table what shows the effect of a migration even if it has no rows."""
        if not tables:
            return
        ask = functools.partial(self.text, database)
        begins = self.place.is_first and any(keys.get("count") == 0 for keys in tables.values())
        ran, described = watched.of_postgres(ask, begins), json.loads(ask(RULES))
        for name in tables.keys() & described.keys():
            columns, indexes, constraints = described[name]
            conditions = [row_rules.unique(on, sql and settled(words_of(sql))) for on, sql in indexes]
            conditions += [
                row_rules.foreign_key(on, target) if target else row_rules.check(settled(words_of(sql)), on)
                for on, target, sql in constraints
            ]
            tables[name]["rules"] = row_rules.rules(columns, conditions)
            tables[name]["statements"] = None if ran is None else ran[name]

    def read_database(self, name: str, database: Json, leases: set[str], dump: Future[str]) -> None:
        place, most = self.place, self.place.room["rows"]
        output = self.lines(name, f"\\set most {most}\n{RELATIONS}")
        found = []
        for line in output:
            one, source = json.loads(line.decode(errors="replace"))
            keys: Json = {}
            if source and one["kind"] == "table":
                table = Table(f"{label(database)} {one['name']}", one["columns"], one.get("columnIDs", []))
                rows = self.converted_rows(name, table, source, one.get("types"), output, most) or output
                keys = printed_rows(place, rows, table, most, (rb"\N", b""))
            elif source:
                # After RESTART, the last value is the one that comes next.
                last, is_used = map(int, next(output).split(b"|"))
                keys["position"] = position((last if one["step"] > 0 else -last) - 1 + is_used)
            if place.is_for_change and one["kind"] == "table":
                described = ("columnIDs", "requiredColumns", "partitionOf", "keys")
                keys |= {key: one[key] for key in described if one.get(key)}
                if one.get("isUnlogged"):
                    keys["about"] = {"unlogged": "yes"}
            found.append((one, keys))
        if place.is_for_change:
            tables = {one["name"]: keys for one, keys in found if one["kind"] == "table" and "qualified" in one}
            self.add_rules_and_statements(name, tables)
        # All is read before any item is added, since a table without its parts would seem to have lost them.
        schema, definitions = Schema(place, database, leases), dump.result()
        for one, keys in found:
            item = place.add_within(database, one["kind"], one["name"], one.get("states", []), parts={}, **keys)
            add_details(item, one.get("details", []))
            if "qualified" in one:
                add_access(item, one["owner"], one["grants"])
                schema.relations[one["qualified"]] = item, one["bare"]
        schema.read(definitions)


def name_unchecked(place: Place, what: str, reason: str) -> None:
    """Reports a protection that does not work in the first survey, so that no later one can miss it."""
    if place.is_first:
        place.survey["unread"].append({"place": place.name, "what": what, "kinds": [], "reason": reason})


def hindrance(subscription: Json) -> str | None:
    """Why a subscription does not bring in all that its publisher writes."""
    if not subscription["isEnabled"]:
        return "is disabled"
    if not subscription["runs"]:
        return "does not reach its publisher, or cannot apply a change"
    if not subscription["tables"]:
        return "has no tables"
    if subscription["copied"] < subscription["tables"]:
        return "has not finished copying its tables"
    return None


def read_subscriptions(place: Place, server: Server, item: Json, databases: list[str]) -> None:
    """Notes for each database how many tables follow a publisher, and why others do not."""
    # The engine repeats a later survey while it shows a lapse, but it takes the first one as it is.
    end = time.monotonic() + (SECONDS_TO_SUBSCRIBE if place.is_first else 0)
    for database in databases:
        while True:
            subscriptions = json.loads(server.text(database, SUBSCRIPTIONS))
            stuck = [one for one in subscriptions if one["isEnabled"] and hindrance(one)]
            if not stuck or time.monotonic() >= end:
                break
            time.sleep(0.2)
        following = sum(one["copied"] for one in subscriptions if one["isEnabled"] and one["runs"])
        item["about"][f"subscribed tables in {database}"] = str(following)
        if reasons := [f"subscription {one['name']} {why}" for one in subscriptions if (why := hindrance(one))]:
            item["about"][f"stopped subscriptions in {database}"] = ", and ".join(reasons)
        for one in stuck:
            what = f"the replication by subscription {one['name']} of {item['name']}"
            name_unchecked(place, what, f"it {hindrance(one)}")


def read_server(place: Place, process: Process) -> None:
    lock = process.read("cwd/postmaster.pid").split("\n")
    port, socket = lock[3:5]
    on_port = "" if port == "5432" else f" on port {port}"
    item = place.add_server(process, "PostgreSQL{where}" + on_port, isPeripheral=True)
    home, where = item["place"], item["name"].removeprefix("PostgreSQL")
    # A standby that cannot get its first WAL accepts no login.
    if "starting" in lock[7:] and os.path.exists(f"/proc/{process.pid}/cwd/standby.signal"):
        item["about"]["awaits WAL"] = "yes"
    with place.reading(item, *DATABASE_KINDS), ThreadPoolExecutor(1) as beside:
        server = Server(place, process, port, socket)
        found = server.log_in()
        item["isPeripheral"] = False
        about = {"engine": "postgres", "port": port, "user": server.variables["PGUSER"], "where": where.strip()}
        about |= {"standbyOf" if found["isStandby"] else "primaryOf": found["cluster"]}
        item["about"] |= about | {"logins": found["logins"] or ""} | ({"follows": "yes"} if found["follows"] else {})
        if not found["isStandby"]:
            item["about"] |= archiving.describe(
                place, found["archiver"], lambda sql: server.text(found["entrance"], sql)
            )
            if why := item["about"].get("archiving fails"):
                name_unchecked(place, f"the WAL archive of {item['name']}", why)
            read_subscriptions(place, server, item, found["subscribers"])
        if place.is_for_change:
            refused = refusals.logged(place, process)
            item["refusals"] = dict(reversed(refused or []))
            item["about"] |= {"logs refusals": "no"} if refused is None else {}
        if found["isConnecting"]:
            place.survey["starting"].append(f"the standby on {place.name} does not follow its primary")
        names = [one["name"] for one in found["databases"] if one["isOpen"]]
        dumps = {name: beside.submit(server.text, name, "", *DUMP) for name in names}
        dump, leases = server.text("", "", *GLOBALS, f"--database={found['entrance']}"), set(found["leases"])
        own: Json = {"place": home, "server": label(item)}
        roles = {one["name"]: place.add("role", one["name"] + where, one["states"], **own) for one in found["roles"]}
        add_globals(item, roles, dump, leases)
        postgres_rights.read_server(place, item, where, functools.partial(server.text, found["entrance"]))
        # pg_dumpall leaves out the settings for all roles.
        add_details(item, parts={f"the setting {one.split('=')[0]}": definition(one) for one in found["defaults"]})
        for one in found["databases"]:
            keys = {"facts": {"encoding": one["encoding"]}, "about": about | {"database": one["name"]}}
            is_peripheral = one["isTemplate"] or not one["isOpen"]
            database = place.add("database", one["name"] + where, isPeripheral=is_peripheral, **own, **keys)
            add_access(database, one["owner"], one["grants"])
            add_details(database, facts={"connection limit": one["limit"]})
            if not one["isOpen"]:
                database["doubt"] = "it allows no connections"
                continue
            with place.reading(database, "table", "view", "sequence", "definition"):
                server.read_database(one["name"], database, leases, dumps[one["name"]])
                postgres_rights.read_database(place, database, where, functools.partial(server.text, one["name"]))


def read(place: Place) -> None:
    for process in place.servers("postgres", "postmaster"):
        with place.reading("PostgreSQL", *DATABASE_KINDS, place=place.home(process)[0]):
            read_server(place, process)
