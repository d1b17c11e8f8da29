"""Reads each MariaDB or MySQL server of a machine with that server's own client, also inside a container."""

import itertools
import os
from collections import defaultdict
from collections.abc import Iterator

from configuration import Configuration
from place import Json, Place, Unreadable, label
from processes import Process
from rows import DATABASE_KINDS, add_tables, definition

# The client may be beside the server, in a folder that only the container's own PATH has.
CLIENT = 'PATH=$PATH:$0:$0/../bin; exec "$(command -v mariadb || command -v mysql)" "$@"'
OPTIONS = ("--batch", "--skip-column-names", "--quick", "--default-character-set=utf8mb4")
OWN = "NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')"
# Each line has a kind, a database, a table and one fact. MySQL 8 would answer from a cache that is a day old.
CATALOG = f"""USE information_schema; /*!80003 SET SESSION information_schema_stats_expiry = 0 */;
    SELECT 'database', schema_name, '', default_character_set_name FROM schemata WHERE schema_name {OWN};
    SELECT IF(table_type = 'VIEW', 'view', 'table'), table_schema, table_name, '' FROM tables
        WHERE table_schema {OWN} AND table_type <> 'SEQUENCE' AND NOT engine <=> 'MEMORY' ORDER BY data_length;
    SELECT 'column', table_schema, table_name, column_name FROM columns
        WHERE table_schema {OWN} ORDER BY ordinal_position;
    SELECT 'next', table_schema, table_name, auto_increment FROM tables WHERE table_schema {OWN} AND auto_increment;
    SELECT 'state', table_schema, table_name, CONCAT('grants ', privilege_type, ' to ', grantee) FROM table_privileges;
    SELECT 'state', REPLACE(table_schema, CHAR(92), ''), '', CONCAT('grants ', privilege_type, ' to ', grantee)
        FROM schema_privileges;
    SELECT 'role', '', grantee, CONCAT('has ', privilege_type) FROM user_privileges;
"""
# For each table of the catalogue: an entry's database, the table that it belongs to, its name, and what defines it.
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
DEFINITIONS = "USE information_schema;" + "".join(
    f"SELECT {schema}, {table}, CONCAT({name}), HEX(CONCAT_WS(' ', {what})) FROM {source} WHERE {schema} {OWN};"
    for source, (schema, table, name, what) in DEFINED.items()
)


def quoted(name: str) -> str:
    return "`" + name.replace("`", "``") + "`"


class Server:
    """A server, and a way in as its administrator."""

    def __init__(self, place: Place, process: Process) -> None:
        """Tries the passwords that it was configured with, Debian's own login, and the owner of its data."""
        self.place = place
        configured, owner = Configuration(place, process), process.status("cwd")
        sockets = [f"--socket={path}" for path in process.addresses() if isinstance(path, str)]
        # Debian's unit hides /root from the server, and /root/.my.cnf may have the password.
        is_inside = bool(place.home(process)[1]) or not process.shares("pid")

        def client(*options: str, user: int = 0, group: int = 0) -> list[str]:
            command = ["sh", "-c", CLIENT, os.path.dirname(process.link("exe")), *options, *OPTIONS, *sockets[:1]]
            return process.beside(*command, user=user, group=group) if is_inside or user else command

        users = dict.fromkeys([*configured.values("(MARIADB|MYSQL)_ROOT_USER"), "root"])
        passwords = [*configured.values("(MARIADB|MYSQL)_ROOT_PASSWORD"), ""]
        logins = [(client(f"--user={user}"), password) for user, password in itertools.product(users, passwords)]
        logins.append((client("--defaults-extra-file=/etc/mysql/debian.cnf"), ""))
        logins.append((client("--user=mysql", user=owner.st_uid, group=owner.st_gid), ""))
        errors = []
        for self.command, self.password in logins:
            try:
                self.table("SELECT count(*) FROM mysql.user")
                return
            except Unreadable as error:
                errors.append(error)
        raise errors[0]

    def lines(self, script: str) -> Iterator[bytes]:
        variables = {"HOME": "/root"} | ({"MYSQL_PWD": self.password} if self.password else {})
        return self.place.lines(self.command, script, variables)

    def table(self, script: str) -> list[list[str]]:
        return [line[:-1].decode(errors="replace").split("\t") for line in self.lines(script)]

    def structure(self) -> dict[tuple[str, str], dict[str, str]]:
        """The digests of all definitions, by database and table."""
        texts = defaultdict(list)
        for schema, table, name, text in self.table(DEFINITIONS):
            texts[schema, table, name].append(bytes.fromhex(text).decode(errors="replace"))
        found: dict[tuple[str, str], dict[str, str]] = defaultdict(dict)
        for (schema, table, name), lines in texts.items():
            found[schema, table][name] = definition("\n".join(sorted(lines)))
        return found


def read_server(place: Place, process: Process, item: Json) -> None:
    server, home, where = Server(place, process), item["place"], item["name"].removeprefix("MariaDB")
    item["isExtra"] = False
    catalog: dict[str, dict[tuple[str, str], list[str]]] = defaultdict(lambda: defaultdict(list))
    for kind, schema, table, fact in server.table(CATALOG):
        catalog[kind][schema, table].append(fact)
    parts = server.structure()
    for (_, user), states in catalog["role"].items():
        place.add("role", user.replace("'", "") + where, states, place=home, server=label(item))
    for (schema, _), (encoding,) in catalog["database"].items():
        about = {"engine": "mariadb", "where": where.strip(), "database": schema}
        more = {"place": home, "facts": {"encoding": encoding}, "about": about, "server": label(item)}
        database = place.add("database", schema + where, catalog["state"][schema, ""], **more)
        for name, digest in parts[schema, ""].items():
            place.add_within(database, "definition", f"of {name}", facts={"content": digest})
        for key in (key for key in catalog["view"] if key[0] == schema):
            place.add_within(database, "view", key[1], catalog["state"][key], parts=parts[key])
        tables: list[Json] = []
        most = place.room["rows"]
        script = f"USE {quoted(schema)};\nSET time_zone = '+00:00'; START TRANSACTION WITH CONSISTENT SNAPSHOT;\n"
        for key in (key for key in catalog["table"] if key[0] == schema):
            name, columns, keys = key[1], catalog["column"][key], {"parts": parts[key]}
            tables.append(
                {"name": name, "columns": columns, "states": catalog["state"][key], "keys": keys, "most": most}
            )
            script += f"SELECT @n := count(*) FROM {quoted(name)};\n"
            script += f"SELECT '', {', '.join(map(quoted, columns))} FROM {quoted(name)} WHERE @n <= {most};\n"
            for number in catalog["next"][key]:
                place.add_within(database, "sequence", name, position=min(int(number) - 1, 2**63 - 1))
        with place.reading(database, "table"):
            add_tables(place, database, tables, server.lines(script))


def read(place: Place) -> None:
    for process in place.servers("mariadbd", "mysqld"):
        item = place.add_server(process, "MariaDB{where}", isExtra=True)
        with place.reading(item, *DATABASE_KINDS):
            read_server(place, process, item)
