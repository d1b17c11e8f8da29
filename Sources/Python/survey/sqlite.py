"""Finds and reads SQLite databases."""

import contextlib
import glob
import itertools
import os
import re
import shutil
import sqlite3
import tempfile
from collections.abc import Iterator

from place import Json, Place, Unreadable, ownership
from rows import checksums

COMPANIONS = ("-wal", "-shm", "-journal")
# Backups, caches, and what the system keeps for itself. The API is asked for what k3s has in its own database.
NO_DATA = re.compile(
    r"backup|/\.?cache/|^/(tmp|run|dev|usr/share|var/tmp|var/log)/|^/var/lib/(docker|container|kubelet|"
    r"rancher|dpkg|apt|PackageKit|wtmpdb|lastlog|command-not-found|fail2ban|postgresql|mysql)"
)
MOST_FOLDERS = 2000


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
    schema = database.execute("SELECT type, name, tbl_name, rootpage FROM sqlite_master").fetchall()
    # A virtual table keeps its index in tables whose names begin with its own, and rewrites them as it likes.
    hidden = ("sqlite_", *(f"{name}_" for kind, name, _, page in schema if kind == "table" and not page))
    for kind, name, _, page in schema:
        if name == "sqlite_sequence":
            for table, position in database.execute("SELECT name, seq FROM sqlite_sequence"):
                place.add_within(item, "sequence", table, position=int(position))
        elif kind == "table" and page and not name.startswith(hidden):
            quoted = '"' + name.replace('"', '""') + '"'
            (count,) = database.execute(f"SELECT count(*) FROM {quoted}").fetchone()
            cursor = database.execute(f"SELECT * FROM {quoted}")
            rows = ("\t".join(map(repr, row)).encode() for row in cursor)
            keys = checksums(place, count, rows, [column[0] for column in cursor.description])
            states = [f"has {what} {part}" for what, part, table, _ in schema if table == name and what != "table"]
            place.add_within(item, "table", name, states, **keys)


def read_database(place: Place, path: str, name: str, home: str) -> None:
    """Reads a database, unless it has been read under another name."""
    status = os.stat(path)
    if (status.st_dev, status.st_ino) in place.databases:
        return
    place.databases.add((status.st_dev, status.st_ino))
    item = place.add("database", name, place=home, facts=ownership(status), about={"engine": "sqlite", "path": path})
    with place.reading(f"database {name}", "table", "sequence", place=home):
        if not place.take("bytes", status.st_size):
            raise Unreadable("it is too large to be copied")
        with tempfile.TemporaryDirectory(dir="/var/tmp") as folder:
            with contextlib.closing(sqlite3.connect(copy(path, folder))) as database:
                read_tables(place, item, database)


def lying_about() -> Iterator[str]:
    """The files that have a database's name, where apps keep data. Some apps open theirs only for a request."""
    for root in ("/srv", "/opt", "/var/lib", "/var/www", "/home", "/data"):
        for folder, below, files in itertools.islice(os.walk(root), MOST_FOLDERS):
            below[:] = sorted(
                name for name in below if folder.count("/") < 5 and not NO_DATA.search(f"{folder}/{name}/")
            )
            yield from (f"{folder}/{name}" for name in files if name.endswith((".db", ".sqlite", ".sqlite3")))


def read(place: Place) -> None:
    """Reads the databases outside data folders: those of an earlier survey, those that lie about, and open ones."""
    for path in [*place.request["databases"], *lying_about()]:
        if not NO_DATA.search(path) and is_database(path):
            read_database(place, path, path, place.name)
    for process in place.processes.values():
        for descriptor in glob.glob(f"/proc/{process.pid}/fd/*"):
            with contextlib.suppress(OSError):
                name = os.readlink(descriptor)
                path = f"/proc/{process.pid}/root{name}"
                if re.match("/(?!proc/|sys/)", name) and not NO_DATA.search(name) and is_database(path):
                    home, where = place.home(process)
                    read_database(place, path if where else name, name + where, home)
