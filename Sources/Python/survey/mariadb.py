"""Reads each MariaDB or MySQL server of a machine with that server's own client, also inside a container."""

import os
from collections import defaultdict
from collections.abc import Iterator

from place import Json, Place, Process
from rows import DATABASE_KINDS, add_tables

CLIENT = 'exec "$(command -v mariadb || command -v mysql)" --user=root --batch --skip-column-names --quick "$@"'
OWN = "NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')"
# Each line has a kind, a database, a table and one fact.
CATALOG = f"""USE information_schema;
    SELECT 'database', schema_name, '', default_character_set_name FROM schemata WHERE schema_name {OWN};
    SELECT IF(table_type = 'VIEW', 'view', 'table'), table_schema, table_name, '' FROM tables
        WHERE table_schema {OWN} AND table_type <> 'SEQUENCE' AND NOT engine <=> 'MEMORY' ORDER BY data_length;
    SELECT 'column', table_schema, table_name, column_name FROM columns
        WHERE table_schema {OWN} ORDER BY ordinal_position;
    SELECT 'next', table_schema, table_name, auto_increment FROM tables WHERE table_schema {OWN} AND auto_increment;
    SELECT 'state', table_schema, table_name, CONCAT('has index ', index_name) FROM statistics WHERE table_schema {OWN};
    SELECT 'state', table_schema, table_name, CONCAT('grants ', privilege_type, ' to ', grantee) FROM table_privileges;
    SELECT 'state', REPLACE(table_schema, CHAR(92), ''), '', CONCAT('grants ', privilege_type, ' to ', grantee)
        FROM schema_privileges;
    SELECT 'role', '', grantee, CONCAT('has ', privilege_type) FROM user_privileges;
"""


def quoted(name: str) -> str:
    return "`" + name.replace("`", "``") + "`"


def read_server(place: Place, process: Process, home: str, where: str) -> None:
    sockets = [word for word in process.read("cmdline").split("\0") if word.startswith("--socket=")]
    command = ["sh", "-c", CLIENT, "sh", "--default-character-set=utf8mb4", *sockets]
    # Debian's unit hides /root from the server, and /root/.my.cnf may have the password.
    if where or process.link("ns/pid") != os.readlink("/proc/self/ns/pid"):
        command = process.beside(*command)
    password = process.setting("MARIADB_ROOT_PASSWORD", "MYSQL_ROOT_PASSWORD")

    def lines(script: str) -> Iterator[bytes]:
        return place.lines(command, script, {"HOME": "/root"} | ({"MYSQL_PWD": password} if password else {}))

    catalog: dict[str, dict[tuple[str, str], list[str]]] = defaultdict(lambda: defaultdict(list))
    for line in lines(CATALOG):
        kind, schema, table, fact = line[:-1].decode(errors="replace").split("\t")
        catalog[kind][schema, table].append(fact)
    about = {"engine": "mariadb", "path": process.link("cwd"), "where": where.strip()}
    place.add("server", f"MariaDB{where}", ["runs"], place=home, about=about)
    for (_, user), states in catalog["role"].items():
        place.add("role", user.replace("'", "") + where, states, place=home)
    for (schema, _), (encoding,) in catalog["database"].items():
        more = {"place": home, "facts": {"encoding": encoding}, "about": about | {"database": schema}}
        database = place.add("database", schema + where, catalog["state"][schema, ""], **more)
        for key in (key for key in catalog["view"] if key[0] == schema):
            place.add_within(database, "view", key[1], catalog["state"][key])
        tables: list[Json] = []
        most = place.room["rows"]
        script = f"USE {quoted(schema)};\nSET time_zone = '+00:00'; START TRANSACTION WITH CONSISTENT SNAPSHOT;\n"
        for key in (key for key in catalog["table"] if key[0] == schema):
            name, columns = key[1], catalog["column"][key]
            tables.append(
                {"name": name, "columns": columns, "states": catalog["state"][key], "facts": {}, "most": most}
            )
            script += f"SELECT @n := count(*) FROM {quoted(name)};\n"
            script += f"SELECT '', {', '.join(map(quoted, columns))} FROM {quoted(name)} WHERE @n <= {most};\n"
            for number in catalog["next"][key]:
                place.add_within(database, "sequence", name, position=min(int(number) - 1, 2**63 - 1))
        with place.reading(f"database {database['name']}", "table", place=home):
            add_tables(place, database, tables, lines(script))


def read(place: Place) -> None:
    for process in place.servers("mariadbd", "mysqld"):
        home, where = place.home(process)
        with place.reading(f"MariaDB{where}", *DATABASE_KINDS, place=home):
            read_server(place, process, home, where)
