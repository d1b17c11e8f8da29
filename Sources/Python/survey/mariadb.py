"""Reads each MariaDB or MySQL server of a machine with that server's own client, also inside a container."""

import fnmatch
import itertools
import os
import re
from collections import defaultdict
from collections.abc import Iterator

import row_rules
import statements as watched
from configuration import Configuration
from large_tables import Table
from place import Json, Place, Unreadable, label
from processes import Process
from rows import DATABASE_KINDS, Words, add_details, add_statement, definition, parse, position, printed_rows

# The client may be beside the server, in a folder that only the container's own PATH has.
CLIENT = 'PATH=$PATH:$0:$0/../bin; exec "$(command -v mariadb || command -v mysql)" "$@"'
OPTIONS = ("--batch", "--skip-column-names", "--quick", "--default-character-set=utf8mb4")
OWN = "NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')"
# Each line has a kind, a database, a table and a fact. MySQL 8 would answer from a cache that is a day old.
CATALOG = f"""USE information_schema; /*!80003 SET SESSION information_schema_stats_expiry = 0 */;
    SELECT 'database', schema_name, '', default_character_set_name FROM schemata WHERE schema_name {OWN};
    SELECT 'relation', table_schema, table_name, IF(engine <=> 'MEMORY', engine, table_type) FROM tables
        WHERE table_schema {OWN} ORDER BY data_length;
    SELECT 'end', table_schema, table_name, column_name FROM columns
        WHERE table_schema {OWN} AND generation_expression = 'ROW END';
    SELECT 'column', table_schema, table_name, column_name FROM columns
        WHERE table_schema {OWN} ORDER BY ordinal_position;
    SELECT 'required', table_schema, table_name, column_name FROM columns WHERE table_schema {OWN}
        AND is_nullable = 'NO' AND column_default IS NULL AND extra = '' AND data_type <> 'enum';
    SELECT 'id', table_schema, table_name, column_name FROM columns
        WHERE table_schema {OWN} AND extra LIKE '%auto_increment%';
    SELECT 'time', table_schema, table_name, column_name FROM columns
        WHERE table_schema {OWN} AND data_type IN ('timestamp', 'datetime') AND column_default LIKE 'current_t%';
    SELECT 'target', table_schema, table_name, CONCAT(column_name, '/', referenced_table_name) FROM key_column_usage
        WHERE table_schema {OWN} AND referenced_table_schema = table_schema;
    SELECT 'rule', table_schema, table_name, CONCAT_WS('\\t', column_name, column_type, is_nullable = 'NO',
        extra <> '' OR coalesce(column_default, 'NULL') <> 'NULL') FROM columns WHERE table_schema {OWN};
    SELECT 'key', table_schema, table_name,
        CONCAT_WS('\\t', coalesce(max(referenced_table_name), ''), GROUP_CONCAT(column_name SEPARATOR '\\t'))
        FROM key_column_usage WHERE table_schema {OWN}
        GROUP BY table_schema, table_name, constraint_name, referenced_table_name;
    SELECT 'next', table_schema, table_name, auto_increment FROM tables WHERE table_schema {OWN} AND auto_increment;
    SELECT 'state', table_schema, table_name, CONCAT('grants ', privilege_type, ' to ', grantee) FROM table_privileges;
    SELECT 'state', REPLACE(table_schema, CHAR(92), ''), '', CONCAT('grants ', privilege_type, ' to ', grantee)
        FROM schema_privileges;
    SELECT 'role', '', grantee, CONCAT('has ', privilege_type) FROM user_privileges;
    SELECT 'start', event_schema, CONCAT('event ', event_name), TIME(starts) FROM events
        WHERE TIME(CONVERT_TZ(starts, time_zone, '+00:00')) <> TIME(created);
    SELECT 'disabled', table_schema, table_name, '' FROM statistics WHERE table_schema {OWN} AND comment = 'disabled';
    SELECT 'account', user, host, '' FROM mysql.user;
    SELECT 'global', 'server', server_name, CONCAT_WS(' ', host, db, username, port, socket) FROM mysql.servers;
    SELECT 'global', 'function', name, dl FROM mysql.func;
    SELECT 'global', 'plugin', name, dl FROM mysql.plugin;
    /*M!100106 SELECT 'global', 'setting', LOWER(variable_name), global_value FROM system_variables
        WHERE global_value_origin = 'SQL' AND NOT global_value <=> default_value
            AND variable_name NOT REGEXP '^(gtid|read_only)' */;
"""
# For each table of the catalogue: an entry's database, the table that it belongs to, its name, and what defines it.
# SHOW CREATE, which mariadb-dump prints too, adds the rest.
DEFINED = {
    "columns": ("table_schema", "table_name", "'column ', column_name", "column_type, is_nullable, column_default"),
    "statistics": ("table_schema", "table_name", "'index ', index_name", "seq_in_index, column_name, non_unique"),
    "table_constraints": ("table_schema", "table_name", "'constraint ', constraint_name", "constraint_type"),
    "views": ("table_schema", "table_name", "'view ', table_name", "view_definition"),
    "triggers": (
        "trigger_schema",
        "event_object_table",
        "'trigger ', trigger_name",
        "action_timing, event_manipulation, action_statement",
    ),
    "routines": ("routine_schema", "''", "LOWER(routine_type), ' ', routine_name", "routine_definition"),
    "events": (
        "event_schema",
        "''",
        "'event ', event_name",
        "status, interval_value, interval_field, event_definition",
    ),
}
DEFINITIONS = "".join(
    f"SELECT 'part', {schema}, {table}, CONCAT(HEX(CONCAT_WS(' ', {what})), ' ', {name}) FROM {source}"
    f" WHERE {schema} {OWN};\n"
    for source, (schema, table, name, what) in DEFINED.items()
)
# SHOW CREATE has a trigger as it was typed, and a dump types it differently.
TRIGGERS = """SELECT 'trigger', trigger_schema, event_object_table,
    CONCAT(HEX(CONCAT_WS(' ', definer, action_order, sql_mode)), ' ', trigger_name) FROM triggers;"""
# As rows.WORD, with this dialect's escapes and comments. One that begins with `!` is run.
WORD = re.compile(
    r"""(?:--(?=\s)|#)[^\n]*|/\*(?!M?!).*?\*/|('(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`[^`]*`|\w+|\S)""", re.DOTALL
)
# Left out of SHOW CREATE: a counter, which is a sequence here; an event's start, which CATALOG has unless it is just
# the time at which the event was made; and the character sets that MySQL spells out after a dump has been loaded.
UNSTEADY = re.compile(r" AUTO_INCREMENT=\d+| STARTS '[^']*'| CHARACTER SET \w+(?= COLLATE)|\b_(utf8\w*|latin1)(?=')")
# Only that there is a password is compared: its hash may have a salt, and images make some passwords at random.
PASSWORD = re.compile(r"(?s)\b(PASSWORD|USING|AS) '(?:[^'\\]|\\.)+'")
GRANT = re.compile(r"GRANT (.*?)(?: ON (.*?))? TO (`(?:[^`]|``)*`|PUBLIC)")
# These rights show how a server is, and reach no data.
OBSERVING = re.compile(r"USAGE|PROCESS|SHOW (DATABASES|VIEW)|REPLICATION CLIENT|\w+ MONITOR")
# The names that Vault gives its logins, which are new each time.
LEASE = re.compile(r"v[-_].*[-_]\w{8,}")
# The columns of SHOW REPLICA STATUS that say whether it receives and applies.
REPLICA_THREADS = slice(10, 12)
ESCAPES = {"n": "\n", "t": "\t", "0": "\0"}


def fields(line: bytes) -> list[str]:
    cells = line[:-1].decode(errors="replace").split("\t")
    return [re.sub(r"\\(.)", lambda found: ESCAPES.get(found[1], found[1]), cell) for cell in cells]


def quoted(name: str) -> str:
    return "`" + name.replace("`", "``") + "`"


class Server:
    """A server, and a way in as its administrator."""

    def __init__(self, place: Place, process: Process) -> None:
        """Tries the passwords that it was configured with, Debian's own login, and the owner of its data."""
        self.place = place
        self.statements: watched.Statements | None = None
        configured, owner = Configuration(place, process), process.status("cwd")
        # MySQL also has a socket for another protocol, which usually has the longer name.
        paths = sorted((path for path in process.addresses() if isinstance(path, str)), key=len)
        sockets = [[f"--socket={path}"] for path in paths] or [[]]
        # Debian's unit hides /root from the server, and /root/.my.cnf may have the password.
        is_inside = bool(place.home(process)[1]) or not process.shares("pid")

        def client(*options: str, user: int = 0, group: int = 0) -> list[str]:
            command = ["sh", "-c", CLIENT, os.path.dirname(process.link("exe")), *options, *OPTIONS]
            return process.beside(*command, user=user, group=group) if is_inside or user else command

        users = dict.fromkeys([*configured.values("(MARIADB|MYSQL)_ROOT_USER"), "root"])
        passwords = [*configured.values("(MARIADB|MYSQL)_ROOT_PASSWORD"), ""]
        logins = [(client(f"--user={user}"), password) for user, password in itertools.product(users, passwords)]
        logins.append((client("--defaults-extra-file=/etc/mysql/debian.cnf"), ""))
        logins.append((client("--user=mysql", user=owner.st_uid, group=owner.st_gid), ""))
        errors = []
        # The facts of the catalogue, by their kind and then by database and table.
        self.catalog: dict[str, dict[tuple[str, str], list[str]]] = defaultdict(lambda: defaultdict(list))
        for socket, (command, self.password) in itertools.product(sockets, logins):
            self.command = command + socket
            try:
                for kind, schema, table, fact in map(fields, list(self.lines(CATALOG + DEFINITIONS + TRIGGERS))):
                    self.catalog[kind][schema, table].append(fact)
                return
            except Unreadable as error:
                errors.append(error)
        if "Access denied" in str(errors[0]):
            raise Unreadable("Access denied: it needs a login; put root's password into /root/.my.cnf")
        raise errors[0]

    @property
    def variables(self) -> dict[str, str]:
        return {"HOME": "/root"} | ({"MYSQL_PWD": self.password} if self.password else {})

    def lines(self, script: str) -> Iterator[bytes]:
        return self.place.lines(self.command, f"SET sql_mode = '', time_zone = '+00:00';\n{script}", self.variables)

    def parts(self, kind: str, schema: str, table: str) -> dict[str, str]:
        texts = defaultdict(list)
        for text, _, name in (fact.partition(" ") for fact in self.catalog[kind][schema, table]):
            texts[name].append(UNSTEADY.sub("", bytes.fromhex(text).decode(errors="replace")))
        return {name: definition(parse("\n".join(sorted(lines)), WORD)) for name, lines in texts.items()}

    def role(self) -> dict[str, str]:
        """Its part in replication, for an item's `about`. Two primaries may follow each other."""
        script = """SELECT CONCAT(@@read_only) IN ('0', 'OFF'), count(*) FROM information_schema.processlist
            WHERE command LIKE 'Binlog Dump%'; SHOW {} STATUS"""
        try:
            (is_writable, followers), *sources = map(fields, self.lines(script.format("REPLICA")))
        except Unreadable:
            (is_writable, followers), *sources = map(fields, self.lines(script.format("SLAVE")))
        threads = [state for source in sources for state in source[REPLICA_THREADS]]
        found = {"follows": "yes"} if set(threads) == {"Yes"} else {}
        if is_writable == "1" and (set(threads) <= {"No"} or followers != "0"):
            return found | {"primaryOf": "MariaDB"}
        return found | ({"standbyOf": "MariaDB"} if threads else {})

    def accounts(self) -> dict[tuple[str, str], list[str]]:
        """The statements that make each user and role, and give it its grants."""
        script = ""
        for user, host in self.catalog["account"]:
            # A role of MariaDB has no host.
            name = f"{quoted(user)}@{quoted(host)}" if host else quoted(user)
            script += f"SHOW CREATE USER {name};" * bool(host) + f"SHOW GRANTS FOR {name}; SELECT '';\n"
        lines = iter([fields(line)[0] for line in self.lines(script)])
        return {account: list(itertools.takewhile(bool, lines)) for account in self.catalog["account"]}


class Relation:
    """A table, a view or a sequence: what to ask about it, and how to read the answers."""

    def __init__(self, server: Server, key: tuple[str, str]) -> None:
        self.server, self.key, self.most = server, key, server.place.room["rows"]
        self.type, self.columns = server.catalog["relation"][key][0], server.catalog["column"][key]
        # Any restart empties a table in memory.
        self.has_rows = self.type not in ("VIEW", "SEQUENCE", "MEMORY")

    def questions(self) -> Iterator[str]:
        name = quoted(self.key[1])
        yield f"SHOW CREATE {'SEQUENCE' if self.type == 'SEQUENCE' else 'TABLE'} {name}"
        if self.has_rows:
            # The client prints NULL and 'NULL' alike.
            cells = ", ".join(f"CONCAT('=', {quoted(column)})" for column in self.columns)
            yield f"SELECT @n := count(*) FROM {name}; SELECT '', {cells} FROM {name} WHERE @n <= {self.most}"
        if self.type == "SEQUENCE":
            yield f"SELECT next_not_cached_value, increment, cycle_option, cache_size FROM {name}"
        if self.type == "SYSTEM VERSIONED":
            # A history cannot be edited, and is deleted from its oldest end.
            end = quoted((self.server.catalog["end"][self.key] or ["row_end"])[0])
            yield (f"SELECT IF(count(*) > @n, min({end}), '') FROM {name} FOR SYSTEM_TIME ALL")

    def rules(self, statement: Words) -> Json:
        columns, keys = ([one.split("\t") for one in self.server.catalog[kind][self.key]] for kind in ("rule", "key"))
        conditions = [row_rules.foreign_key(on, target) if target else row_rules.unique(on) for target, *on in keys]
        described = [(name, kind, not_null == "1", filled == "1") for name, kind, not_null, filled in columns]
        return row_rules.rules(described, [*conditions, *row_rules.checks(statement, self.columns)])

    def read(self, database: Json, output: Iterator[bytes]) -> Json:
        server, place, name = self.server, self.server.place, self.key[1]
        statement = parse(UNSTEADY.sub("", fields(next(output))[1]), WORD)
        table = Table(f"{label(database)} {name}", self.columns)
        keys = printed_rows(place, output, table, self.most, (b"NULL", b"=")) if self.has_rows else {}
        if self.type == "SEQUENCE":
            following, step, cycles, cached = map(int, fields(next(output)))
            # Only taking a value would show how far the server has come within its cache.
            keys |= {"about": {"cached": str(position(cached * (abs(step) or 1)))}} if cached > 1 else {}
            keys["position"] = None if cycles else position((following if step >= 0 else -following) - 1)
        oldest = next(output).strip() if self.type == "SYSTEM VERSIONED" else None
        kind = self.type.lower() if self.type in ("VIEW", "SEQUENCE") else "table"
        keys |= {"parts": server.parts("part", *self.key), "isPeripheral": self.type in ("SEQUENCE", "MEMORY")}
        item = place.add_within(database, kind, name, server.catalog["state"][self.key], **keys)
        parts = {f"the settings of trigger {one}": text for one, text in server.parts("trigger", *self.key).items()}
        add_details(item, parts=parts | ({"its history": definition(oldest)} if oldest else {}))
        if kind == "table":
            add_statement(item, statement)
            if place.is_for_change:
                item["requiredColumns"] = server.catalog["required"][self.key]
                ids, times, targets = (server.catalog[fact][self.key] for fact in ("id", "time", "target"))
                targets_by_column = {column: table for column, _, table in (one.partition("/") for one in targets)}
                item["keys"] = {"id": next(iter(ids), None), "times": times, "targets": targets_by_column}
                item["rules"] = self.rules(statement)
                item["statements"] = None if server.statements is None else server.statements[name.upper()]
            # A dump switches them off while it loads the rows.
            add_details(item, [] if server.catalog["disabled"][self.key] else ["uses its indexes"])
        else:
            add_details(item, parts={"its definition": definition(statement)})
        for number in server.catalog["next"][self.key] * (self.type != "MEMORY"):
            place.add_within(database, "sequence", name, position=position(int(number) - 1))
        return item


def read_database(server: Server, schema: str, database: Json) -> Iterator[tuple[str, Json]]:
    """Reports all that is in it, and gives each item with the name that GRANT has for it."""
    relations = [Relation(server, key) for key in server.catalog["relation"] if key[0] == schema]
    programs = [
        (*re.findall(r"(package body|\w+) (.*)", name)[0], content)
        for name, content in server.parts("part", schema, "").items()
    ]
    script = ["START TRANSACTION WITH CONSISTENT SNAPSHOT", f"SHOW CREATE DATABASE {quoted(schema)}"]
    script += [f"SHOW CREATE {kind} {quoted(name)}" for kind, name, _ in programs]
    script += [question for relation in relations for question in relation.questions()]
    output = server.lines(f"USE {quoted(schema)};\n" + ";\n".join(script))
    add_details(database, parts={"its settings": definition(next(output))})
    for kind, name, content in programs:
        # The last three fields are the character sets that were in use when it was made.
        statement = parse(UNSTEADY.sub("", " ".join(fields(next(output))[:-3])), WORD)
        item = server.place.add_within(database, "definition", f"of {kind} {name}", facts={"content": content})
        add_details(item, parts={"its definition": definition(statement)})
        for start in server.catalog["start"][schema, f"{kind} {name}"]:
            add_details(item, facts={"start": start})
        yield f"{kind.upper()} {quoted(schema)}.{quoted(name)}", item
    for relation in relations:
        yield f"{quoted(schema)}.{quoted(relation.key[1])}", relation.read(database, output)
    # The client's exit status is checked at the end of its output.
    next(output, None)


def add_account(role: Json, grantee: str, statements: list[str], objects: dict[str, Json]) -> None:
    """Gives each grant to the item that it is about, or else to the role, in the catalogue's words."""
    settings = [PASSWORD.sub(r"\1", sql) for sql in statements if not GRANT.match(sql)]
    add_details(role, parts={"its login settings": definition(settings)})
    for grant in filter(None, map(GRANT.match, statements)):
        # SHOW GRANTS also has those that a role inherits.
        if not grantee.startswith(f"'{grant[3].strip('`')}'@"):
            continue
        rights = [
            f"{right} ({column})" if column else right
            for right, columns in re.findall(r"(\S[^,(]*?)(?: \((.*?)\))?(?:, ?|$)", grant[1])
            for column in columns.split(", ")
            if right != "USAGE"
        ]
        options = re.findall(r"WITH (\w+ OPTION)", grant.string)
        if grant[2] is None:
            add_details(role, (f"belongs to {one}" for one in rights))
            add_details(role, (f"may grant {one}" for one in rights if options))
        elif item := objects.get(grant[2].replace("\\", "")):
            add_details(item, (f"grants {right} to {grantee}" for right in rights + options))
        else:
            add_details(role, (f"has {right} on {grant[2]}".removesuffix(" on *.*") for right in rights + options))


def add_rights(place: Place, server: Json, holder: str, statements: list[str], databases: dict[str, str]) -> None:
    """`databases` has the id of each database by its name."""
    for grant in filter(None, map(GRANT.match, statements)):
        rights = [one for one in re.sub(r" \(.*?\)", "", grant[1]).split(", ") if not OBSERVING.fullmatch(one)]
        rights += re.findall("GRANT OPTION", grant.string)
        schema = (grant[2] or "").partition(".")[0].rpartition(" ")[2].strip("`")
        pattern = schema.replace("\\", "").replace("%", "*")
        targets = (
            [label(server)]
            if schema in ("*", "mysql")
            else [databases[one] for one in fnmatch.filter(databases, pattern)]
        )
        for right in rights if targets else ():
            place.add_right(holder, f"use {right} on {grant[2]}", targets)


def inherited(statements: list[str], accounts: dict[tuple[str, str], list[str]]) -> list[str]:
    """An account's statements, and those of its roles. SHOW GRANTS of a role has those of its own roles."""
    roles = [grant[1] for grant in map(GRANT.match, statements) if grant and grant[2] is None]
    names = {name for one in roles for name in re.findall(r"`([^`]*)`(?:@`[^`]*`)?", one)}
    return statements + [sql for (user, _), own in accounts.items() if user in names for sql in own]


def read_server(place: Place, process: Process, item: Json) -> None:
    server, where = Server(place, process), item["name"].removeprefix("MariaDB")
    item["isPeripheral"] = False
    catalog, accounts = server.catalog, server.accounts()
    role = server.role()
    if place.is_for_change:
        item["about"]["logs refusals"] = "no"
        server.statements = watched.of_mariadb(
            lambda sql: [fields(line)[0] for line in server.lines(sql)], WORD, begins=place.is_first
        )
        for setting in watched.SETTINGS_OF_MARIADB:
            catalog["global"].pop(("setting", setting), None)
    # So few bits show a new password, and cannot help to guess one.
    place.note_role(item, role | {"logins": definition(sorted(accounts.items()))[:4]})
    add_details(item, parts={" ".join(key): definition(facts) for key, facts in catalog["global"].items()})
    own: Json = {"place": item["place"], "server": label(item)}
    objects, databases = {}, {}
    for (schema, _), (encoding,) in catalog["database"].items():
        about = {"engine": "mariadb", "where": where.strip(), "database": schema} | role
        more = own | {"facts": {"encoding": encoding}, "about": about}
        database = place.add("database", schema + where, catalog["state"][schema, ""], **more)
        objects[f"{quoted(schema)}.*"] = database
        databases[schema] = label(database)
        with place.reading(database, "table", "view", "sequence", "definition"):
            objects.update(read_database(server, schema, database))
    for (user, host), statements in accounts.items():
        grantee = f"'{user}'@'{host}'"
        states, name = catalog["role"]["", grantee], grantee.replace("'", "").removesuffix("@")
        add_account(
            place.add("role", name + where, states, isPeripheral=not states, **own), grantee, statements, objects
        )
        if host and not LEASE.fullmatch(user):
            add_rights(place, item, f"{item['place']}: role {name}{where}", inherited(statements, accounts), databases)


def read(place: Place) -> None:
    for process in place.servers("mariadbd", "mysqld"):
        item = place.add_server(process, "MariaDB{where}", isPeripheral=True)
        with place.reading(item, *DATABASE_KINDS):
            read_server(place, process, item)
