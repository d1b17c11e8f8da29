"""Finds and reads SQLite databases."""

import contextlib
import itertools
import os
import re
import shutil
import sqlite3
import tempfile
from collections import defaultdict

import files
import row_rules
from large_tables import Table
from place import Json, Place, Unreadable, label, lifetime
from processes import inode
from rows import add_details, add_statement, checksums, definition, parse

# Backups, caches, and what the system keeps for itself. The API is asked for what k3s has in its own database.
NO_DATA = re.compile(
    r"backup|/\.?cache/|^/(tmp|run|dev|usr/share|var/tmp|var/log)/|^/var/lib/(docker|container|kubelet|"
    r"rancher|dpkg|apt|PackageKit|wtmpdb|lastlog|command-not-found|fail2ban|postgresql|mysql)"
)
COLUMNS = 'SELECT name, upper(type), "notnull", dflt_value, pk FROM pragma_table_info(?)'
# SQLite itself fills a primary key of the type INTEGER.
REQUIRED = f"""{COLUMNS} WHERE "notnull" AND dflt_value IS NULL AND NOT (pk AND upper(type) = 'INTEGER')"""
UNIQUE = 'SELECT name, partial, sql FROM pragma_index_list(?) LEFT JOIN sqlite_master USING (name) WHERE "unique"'
FOREIGN_KEYS = 'SELECT lower("table"), group_concat("from", char(9)) FROM pragma_foreign_key_list(?) GROUP BY id'
# What an app keeps in the file's header. The rest of it, such as the page size, only says how the data is stored.
HEADER = ("user_version", "application_id")
# A full-text index is rewritten at any time, but its tables with these endings have one row for each of its own.
OF_TEXTS = ("_content", "_docsize")


def has_usual_name(path: str) -> bool:
    """Whether it counts as an app's database even if it is neither open nor in a data folder."""
    usual = re.fullmatch(r"/(srv|opt|var/lib|var/www|home|data)/.*\.(db|sqlite3?)", path)
    return bool(usual) and path.count("/") <= 6 and not NO_DATA.search(path)


def is_companion(name: str, names: set[str]) -> bool:
    return name.endswith(("-wal", "-shm", "-journal")) and name.rpartition("-")[0] in names


def is_database(path: str) -> bool:
    with contextlib.suppress(OSError):
        if os.path.isfile(path) and os.path.getsize(path) >= 512:
            with open(path, "rb") as file:
                return file.read(16) == b"SQLite format 3\0"
    return False


def copy(path: str, folder: str) -> str:
    """Opening the original would lock the app out for a moment, or merge its log, and so change the drill."""
    for attempt in range(10):
        target, before = f"{folder}/{attempt}", os.stat(path).st_mtime_ns
        for suffix in ("", "-journal", "-wal"):
            with contextlib.suppress(FileNotFoundError):
                shutil.copyfile(path + suffix, target + suffix)
        if os.stat(path).st_mtime_ns == before:
            return target
        os.remove(target)
    raise Unreadable("it changes too often to be copied")


def quoted(name: str) -> str:
    return '"' + name.replace('"', '""') + '"'


def read_rows(place: Place, database: sqlite3.Connection, source: str, name: str) -> Json:
    (count,) = database.execute(f"SELECT count(*) FROM {source}").fetchone()
    cursor = database.execute(f"SELECT * FROM {source}")
    rows = ("\t".join(map(repr, row)).encode() for row in cursor)
    return checksums(place, count, rows, Table(name, [column[0] for column in cursor.description]), (b"None", b"''"))


def read_virtual(place: Place, table: Json, database: sqlite3.Connection, sql: str) -> None:
    """Reads what a virtual table's own tables do not show."""
    name = source = quoted(table["name"])
    if version := re.search(r"(?i)\bUSING\W+fts(\d)", sql):
        words = "temp." + quoted(f"words of {table['name']}")
        module = f"fts5vocab(main, {name}, row)" if version[1] == "5" else f"fts4aux(main, {name})"
        database.execute(f"CREATE VIRTUAL TABLE {words} USING {module}")
        if database.execute(f"SELECT 1 FROM {words}").fetchone():
            add_details(table, ["has words in its index"])
        # Only an index that keeps no texts has to be compared by its words.
        if not re.search(r"""(?i)\bcontent\s*=\s*(''|"")""", sql):
            return
        source = f"(SELECT DISTINCT term FROM {words})"
    table |= read_rows(place, database, source, table["within"] + label(table))


def keys_of(database: sqlite3.Connection, table: str) -> Json:
    """A TableKeys."""
    columns = database.execute(COLUMNS, [table]).fetchall()
    primary = [(name, kind) for name, kind, _, _, is_primary in columns if is_primary]
    targets = database.execute('SELECT "from", "table" FROM pragma_foreign_key_list(?)', [table])
    # A foreign key may spell its table in another case.
    names = {name.lower(): name for (name,) in database.execute("SELECT name FROM sqlite_master")}
    return {
        "id": primary[0][0] if [kind for _, kind in primary] == ["INTEGER"] else None,
        "times": [
            name for name, _, _, default, _ in columns if re.search("(?i)current_timestamp|'now'", default or "")
        ],
        "targets": {column: names.get(target.lower(), target) for column, target in targets},
    }


def rules_of(database: sqlite3.Connection, table: str, sql: str) -> Json:
    """A TableRules."""
    columns = database.execute(COLUMNS, [table]).fetchall()
    conditions = list(row_rules.checks(parse(sql), [name for name, *_ in columns]))
    # A primary key of the type INTEGER has no index.
    if primary := [name for name, *_, is_primary in columns if is_primary]:
        conditions.append(row_rules.unique(primary))
    for index, is_partial, statement in database.execute(UNIQUE, [table]):
        on = [name for (name,) in database.execute("SELECT name FROM pragma_index_info(?)", [index])]
        words = parse(statement) if is_partial or None in on else []
        conditions.append(row_rules.unique(on, list(itertools.dropwhile(lambda word: isinstance(word, str), words))))
    for target, on in database.execute(FOREIGN_KEYS, [table]):
        conditions.append(row_rules.foreign_key(on.split("\t"), target))
    described = [
        (name, kind, not_null, str(default).upper() not in ("NONE", "NULL"))
        for name, kind, not_null, default, _ in columns
    ]
    return row_rules.rules(described, conditions)


def read_tables(place: Place, item: Json, database: sqlite3.Connection) -> None:
    kinds = dict(database.execute("SELECT name, type FROM pragma_table_list WHERE schema = 'main'"))
    statements = {}
    parts: dict[str, dict[str, str]] = defaultdict(dict)
    for kind, name, table, sql in database.execute("SELECT type, name, tbl_name, sql FROM sqlite_master"):
        if kind == "table":
            statements[name] = sql
        if kind != "table" or kinds[name] == "virtual":
            # A trigger may spell its table in another case.
            parts[table.lower()][f"{kind} {name}"] = definition(parse(sql or ""))
    stored = {name.rpartition("_")[0] for name, kind in kinds.items() if kind == "shadow"}
    for name, kind in kinds.items():
        own = parts[name.lower()]
        if name == "sqlite_sequence":
            for table, position in database.execute("SELECT name, seq FROM sqlite_sequence"):
                place.add_within(item, "sequence", table, position=int(position))
        elif kind in ("view", "virtual"):
            table = place.add_within(item, "view" if kind == "view" else "table", name, parts=own)
            if name in stored:
                try:
                    read_virtual(place, table, database, statements[name])
                except sqlite3.OperationalError:
                    # It needs code of the app's own, such as a tokenizer.
                    if not any(name + ending in kinds for ending in OF_TEXTS):
                        table["doubt"] = "its module does not list its rows"
        elif name.endswith(OF_TEXTS) if kind == "shadow" else not name.startswith("sqlite_"):
            own |= {f"column {column}": definition(rest) for column, *rest in database.execute(COLUMNS, [name])}
            table = place.add_within(
                item, "table", name, parts=own, **read_rows(place, database, quoted(name), f"{label(item)} {name}")
            )
            add_statement(table, parse(statements[name]))
            if place.is_for_change:
                table["requiredColumns"] = [column for column, *_ in database.execute(REQUIRED, [name])]
                table["keys"] = keys_of(database, name)
                table["rules"] = rules_of(database, name, statements[name])


def read_file(item: Json, database: sqlite3.Connection) -> None:
    add_details(item, facts={name: str(database.execute(f"PRAGMA {name}").fetchone()[0]) for name in HEADER})
    # Reading the rows does not touch an index. The check cannot run if it needs a function of the app's own.
    with contextlib.suppress(sqlite3.DatabaseError):
        if database.execute("PRAGMA quick_check(1)").fetchone() == ("ok",):
            add_details(item, ["passes SQLite's quick_check"])


def read_database(
    place: Place, path: str, name: str, home: str, is_peripheral: bool = False, about: Json | None = None
) -> None:
    """Reads a database, unless it has been read under another name."""
    status = os.stat(path)
    if inode(status) in place.databases:
        return
    place.databases.add(inode(status))
    about = {"engine": "sqlite", "path": path, "machine": place.name} | (about or {})
    keys: Json = {
        "facts": files.ownership(status),
        "trace": files.trace(place, path, status),
        "isPeripheral": is_peripheral,
    }
    item = place.add("database", name, place=home, about=about, **keys)
    with place.reading(item, "table", "view", "sequence"):
        if not place.take("bytes", status.st_size):
            raise Unreadable("it is too large to be copied")
        with tempfile.TemporaryDirectory(dir="/var/tmp") as folder:
            with contextlib.closing(sqlite3.connect(copy(path, folder))) as database:
                database.text_factory = lambda text: text.decode(errors="backslashreplace")
                read_tables(place, item, database)
                read_file(item, database)


def read(place: Place) -> None:
    """Reads the databases that are open, and those of the first survey, which may not be open now."""
    for one in place.earlier.values():
        if one["kind"] == "database" and one["place"] == place.name and is_database(path := one["name"]):
            read_database(place, path, path, place.name, one["isPeripheral"])
    for process in place.processes.values():
        for name in process.descriptors.values():
            path = f"/proc/{process.pid}/root{name}"
            with contextlib.suppress(OSError):
                if re.match("/(?!proc/|sys/)", name) and not NO_DATA.search(name) and is_database(path):
                    home, where = place.home(process)
                    read_database(place, path if where else name, name + where, home, about=lifetime(process, name))
