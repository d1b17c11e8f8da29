"""Finds and reads SQLite databases."""

import contextlib
import os
import re
import shutil
import sqlite3
import tempfile
from collections import defaultdict

import files
from place import Json, Place, Unreadable
from processes import inode
from rows import checksums, definition

# Backups, caches, and what the system keeps for itself. The API is asked for what k3s has in its own database.
NO_DATA = re.compile(
    r"backup|/\.?cache/|^/(tmp|run|dev|usr/share|var/tmp|var/log)/|^/var/lib/(docker|container|kubelet|"
    r"rancher|dpkg|apt|PackageKit|wtmpdb|lastlog|command-not-found|fail2ban|postgresql|mysql)"
)
COLUMNS = 'SELECT name, upper(type), "notnull", dflt_value, pk FROM pragma_table_info(?)'


def has_usual_name(path: str) -> bool:
    """Whether `schema: 3` compares it even if it is neither open nor in a data folder."""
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


def read_tables(place: Place, item: Json, database: sqlite3.Connection) -> None:
    database.text_factory = lambda text: text.decode(errors="backslashreplace")
    parts: dict[str, dict[str, str]] = defaultdict(dict)
    for kind, name, table, sql in database.execute("SELECT type, name, tbl_name, sql FROM sqlite_master").fetchall():
        if kind != "table" or sql.upper().startswith("CREATE VIRTUAL"):
            parts[table][f"{kind} {name}"] = definition(sql or "")
    for name, kind in database.execute("SELECT name, type FROM pragma_table_list WHERE schema = 'main'").fetchall():
        if name == "sqlite_sequence":
            for table, position in database.execute("SELECT name, seq FROM sqlite_sequence"):
                place.add_within(item, "sequence", table, position=int(position))
        elif kind in ("view", "virtual"):
            place.add_within(item, "view" if kind == "view" else "table", name, parts=parts[name])
        # A virtual table rewrites its index as it likes, but these tables have one row for each of its own.
        elif name.endswith(("_content", "_docsize")) if kind == "shadow" else not name.startswith("sqlite_"):
            quoted = '"' + name.replace('"', '""') + '"'
            for column, *settings in database.execute(COLUMNS, [name]).fetchall():
                parts[name][f"column {column}"] = definition(str(settings))
            (count,) = database.execute(f"SELECT count(*) FROM {quoted}").fetchone()
            cursor = database.execute(f"SELECT * FROM {quoted}")
            rows = ("\t".join(map(repr, row)).encode() for row in cursor)
            keys = checksums(place, count, rows, [column[0] for column in cursor.description])
            place.add_within(item, "table", name, parts=parts[name], **keys)


def read_database(place: Place, path: str, name: str, home: str, is_extra: bool = False) -> None:
    """Reads a database, unless it has been read under another name."""
    status = os.stat(path)
    if inode(status) in place.databases:
        return
    place.databases.add(inode(status))
    about = {"engine": "sqlite", "path": path, "machine": place.name}
    keys: Json = {"facts": files.ownership(status), "trace": files.trace(place, path, status), "isExtra": is_extra}
    item = place.add("database", name, place=home, about=about, **keys)
    with place.reading(item, "table", "view", "sequence"):
        if not place.take("bytes", status.st_size):
            raise Unreadable("it is too large to be copied")
        with tempfile.TemporaryDirectory(dir="/var/tmp") as folder:
            with contextlib.closing(sqlite3.connect(copy(path, folder))) as database:
                read_tables(place, item, database)


def read(place: Place) -> None:
    """Reads the databases that are open, and those of the first survey, which may not be open now."""
    for one in place.earlier.values():
        if one["kind"] == "database" and one["place"] == place.name and is_database(path := one["name"]):
            read_database(place, path, path, place.name, one["isExtra"])
    for process in place.processes.values():
        for name in process.descriptors.values():
            path = f"/proc/{process.pid}/root{name}"
            with contextlib.suppress(OSError):
                if re.match("/(?!proc/|sys/)", name) and not NO_DATA.search(name) and is_database(path):
                    home, where = place.home(process)
                    read_database(place, path if where else name, name + where, home)
