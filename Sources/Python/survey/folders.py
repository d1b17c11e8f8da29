"""Reads all that is below one folder: files, Git repositories, SQLite databases and the folders of servers."""

import contextlib
import functools
import itertools
import json
import os
import re
import shutil
import stat
import zlib
from array import array
from collections.abc import Iterator
from typing import NamedTuple

import files
import layouts
import repositories
import rewritten
import sqlite
import texts
from packages import text_of
from place import Json, Place, label
from processes import inode
from rows import digest, packed

# The usual names of logs, caches and temporary files. Outside `data`, their loss is only a warning.
PASSING = re.compile(
    r"\.(log(\.\d+)?(\.gz)?|pid|lock|tmp|cache)$|^(\.?cache|tmp|logs?|lock|pid|lost\+found|__pycache__)$|^\.nfs[0-9a-f]+$"
)
# What a server only reads of the files in its own folder.
SETTINGS = re.compile(r"\.(conf|cnf)$")


class Entry(NamedTuple):
    kind: str
    path: str
    status: os.stat_result
    # For what a program rewrites by itself, further keys of its item.
    whole: Json | None = None
    # `cache` or `backup`, if its name says so. Then only the names of its files are compared.
    looks_like: str | None = None
    # Whether it is a cache in which even the names mean nothing, as layouts.toml explains.
    is_managed: bool = False


class Folder:
    """A data folder or a volume. `kind`, `name` and `home` are those of its item."""

    def __init__(self, place: Place, kind: str, name: str, root: str, home: str, is_peripheral: bool = False) -> None:
        self.place, self.root = place, root
        self.item: Json = {"place": home, "kind": kind, "name": name} | (
            {"isPeripheral": True} if is_peripheral else {}
        )
        self.within = f"{kind} {name}"
        # For a claim that is only seen while a pod mounts it, what its item and its databases are found by again.
        self.mounted: dict[str, str] = {}
        self.is_data = root in {folder.rstrip("/") for folder in place.request["folders"]}
        self.has_content = "traces" not in place.request["readers"]
        reported = [one for one in place.survey["items"] if one["kind"] == "server"]
        servers = place.request.get("servers", []) + reported
        self.servers = {one.get("about", {}).get("folder"): one for one in servers}
        # The keys for each file and folder that a dump answers for, by its inode.
        self.dumped: dict[str, Json] = {
            file: {"server": label(one)} for one in servers for file in one.get("about", {}).get("owns", "").split()
        }

    def counts(self, entry: Entry) -> bool:
        """Whether it is compared. What is below a folder may be, even if the folder is not."""
        return True

    def leaves_out(self, path: str, is_folder: bool) -> bool:
        """Whether it is left out with all that is below it."""
        return False

    def looks_like(self, path: str, is_folder: bool) -> str | None:
        return "cache" if not self.is_data and path != self.root and is_passing(path) else None

    def listing(self, folder: str) -> list[os.DirEntry[str]]:
        with contextlib.suppress(FileNotFoundError, NotADirectoryError):
            return list(os.scandir(folder))
        return []

    def data_in(self, cache: str) -> Iterator[Entry]:
        """The files that count with their content, although their folder does not."""
        yield from ()

    def name(self, path: str) -> str:
        return files.shown(path if self.item["kind"] == "folder" else os.path.relpath(path, self.root))

    def earlier(self, kind: str, path: str) -> Json:
        """What the first survey has reported of it; nothing for a plain file."""
        if path == self.root:
            return self.place.earlier.get((label(self.item), ""), {})
        if path.isascii() and path.rpartition("/")[2] not in self.place.earlier_names:
            return {}
        return self.place.earlier.get((f"{self.item['place']}: {kind} {self.name(path)}", self.within), {})

    def walk(self, folder: str, status: os.stat_result) -> Iterator[Entry]:
        """All that is below a folder. That is the folder itself, if it can only be judged as a whole."""
        dumped = self.dumped.get(inode(status))
        if not dumped and folder in layouts.MANAGED:
            yield Entry("folder", folder, status, looks_like="cache", is_managed=True)
            return
        is_whole = dumped or self.earlier("folder", folder).get("isWhole")
        if not is_whole and (looks_like := self.looks_like(folder, True)):
            yield Entry("folder", folder, status, looks_like=looks_like)
            yield from self.data_in(folder)
            return
        statuses = {}
        for one in self.listing(folder):
            is_folder = one.is_dir(follow_symlinks=False)
            # mkfs makes it, so no backup needs to have it.
            is_of_mkfs = is_folder and one.name == "lost+found" and not self.listing(one.path)
            if not is_of_mkfs and not self.leaves_out(one.path, is_folder):
                try:
                    statuses[one.name] = one.stat(follow_symlinks=False)
                except FileNotFoundError:
                    continue
        names = set(statuses)
        server = self.servers.get(inode(status))
        of_server: Json = {"server": server["about"].get("reader", label(server))} if server else {}
        # Redis may share its folder with others.
        servers_names = server["about"].get("files", "").split("/") if server else []
        if repositories.is_repository(names) and shutil.which("git"):
            yield Entry("repository", folder, status)
            return
        whole = of_server if servers_names == [""] else dumped or self.as_a_whole(folder, statuses)
        if whole is not None:
            yield Entry("folder", folder, status, whole)
            names = {name for name in names if SETTINGS.search(name)}
        elif folder != self.root:
            yield Entry("folder", folder, status)
        for name, status in sorted(statuses.items()):
            path, is_folder = f"{folder.rstrip('/')}/{name}", stat.S_ISDIR(status.st_mode)
            if name not in names:
                continue
            if self.dumped and not is_folder and inode(status) in self.dumped:
                yield Entry("file", path, status, self.dumped[inode(status)])
            elif name in servers_names or (not is_folder and self.earlier("file", path).get("isWhole")):
                yield Entry("folder" if is_folder else "file", path, status, of_server)
            elif is_folder:
                yield from self.walk(path, status)
            elif path in layouts.MANAGED:
                yield Entry("file", path, status, looks_like="cache", is_managed=True)
            elif stat.S_ISREG(status.st_mode) or stat.S_ISLNK(status.st_mode):
                if not sqlite.is_companion(name, names):
                    yield Entry("file", path, status, looks_like=self.looks_like(path, False))

    def as_a_whole(self, folder: str, statuses: dict[str, os.stat_result]) -> Json | None:
        names = set(statuses)
        if (keys := layouts.rewritten_folder(folder, names)) is not None:
            return keys
        if not self.place.is_first:
            return {} if self.earlier("folder", folder).get("isWhole") else None
        written = [
            name
            for name, status in statuses.items()
            if self.place.is_written(status)
            and inode(status) not in self.dumped
            and (rewritten.NUMBERED.match(name) or not PASSING.search(name))
            and not (sqlite.is_companion(name, names) or sqlite.is_database(f"{folder}/{name}"))
        ]
        # Without git, a repository is such a folder too.
        return {} if rewritten.is_in_use(names, written) or repositories.is_repository(names) else None

    @functools.cached_property
    def entries(self) -> tuple[list[Entry], Iterator[Entry]]:
        """The first ones, up to one more than there is room for, and the others."""
        found = filter(self.counts, self.walk(self.root, os.stat(self.root)))
        return list(itertools.islice(found, self.place.room["files"] + 1)), found

    def read(self) -> None:
        if not os.path.isdir(self.root):
            return
        place, status = self.place, os.stat(self.root)
        about = {"path": self.root, "machine": place.name} | self.mounted
        self.item = place.add(**self.item, about=about, trace={"born": files.birth(self.root, status)})
        self.item |= files.describe(place, self.root, status)
        listed, others = self.entries
        was_summed = self.earlier("folder", self.root).get("about", {}).get("summed")
        if was_summed or not place.take("files", len(listed)):
            about["summed"] = "yes"
            return self.sum_up(itertools.chain(listed, others))
        for entry in listed:
            # An app may delete a file at any time.
            with contextlib.suppress(FileNotFoundError):
                if not self.read_special(entry):
                    keys = (self.describe(entry) if self.has_content else {}) | self.marks(entry)
                    if "content" in keys.get("facts", {}):
                        texts.add_lines(place, keys, entry.path, entry.status, self.earlier("file", entry.path))
                    trace = files.trace(place, entry.path, entry.status)
                    place.add_within(self.item, entry.kind, self.name(entry.path), trace=trace, **keys)

    def is_passing_data(self, entry: Entry) -> bool:
        """Whether it is among data, but has the name of a log or a temporary file."""
        names = entry.path[len(self.root) :].split("/")
        is_data = self.is_data or entry.path in layouts.DATA
        return is_data and any(map(PASSING.search, names))

    def marks(self, entry: Entry) -> Json:
        return {"isPeripheral": True} if self.is_passing_data(entry) else {}

    def describe(self, entry: Entry) -> Json:
        keys = files.describe(self.place, entry.path, entry.status)
        if "content" in keys["facts"] and (content := layouts.lasting_content(entry.path)) is not None:
            keys["facts"] |= {"content": digest(content), "size": str(len(content))}
        # A log that has only grown has lost nothing.
        if "content" in keys["facts"] and self.is_passing_data(entry):
            keys["about"] = self.earlier("file", entry.path).get("about", {"size": keys["facts"]["size"]})
            keys["facts"] |= files.beginning(self.place, entry.path, int(keys["about"]["size"]))
        return keys

    def read_special(self, entry: Entry) -> bool:
        """Reads an entry that is not compared by its bytes, and returns whether it is one."""
        place, name, path = self.place, self.name(entry.path), entry.path
        keys = self.marks(entry)
        if entry.whole is not None or entry.looks_like:
            item = self.item
            if path != self.root:
                item = place.add_within(self.item, entry.kind, name, about={"path": path}, **keys)
            if entry.whole is None:
                item["looksLike"], item["about"]["named"] = entry.looks_like, entry.looks_like
                item["trace"] = {"born": 0, "files": {} if entry.is_managed else dict.fromkeys(names_in(path), ())}
                item["about"] |= {"managed": "yes"} if entry.is_managed else {}
                return True
            item |= {
                "isWhole": True,
                "facts": files.ownership(entry.status),
                "trace": rewritten.trace(place, path),
            } | entry.whole
            if self.has_content and "server" not in item:
                item["about"] |= rewritten.content(place, path)
        elif entry.kind == "repository":
            item = place.add_within(self.item, "repository", name, trace=rewritten.trace(place, f"{path}/refs"), **keys)
            if self.has_content:
                repositories.read(place, item, path)
        elif stat.S_ISREG(entry.status.st_mode) and sqlite.is_database(path):
            where = "" if name.startswith("/") else f" in {self.within}"
            is_peripheral = bool(keys) or (self.item.get("isPeripheral", False) and not sqlite.has_usual_name(path))
            if self.has_content:
                sqlite.read_database(place, path, name + where, self.item["place"], is_peripheral, self.mounted)
        else:
            return False
        return True

    def sum_up(self, entries: Iterator[Entry]) -> None:
        """Keeps four bytes for each file, as for the rows of a table. A difference is then counted, and not named."""
        place, rows, count, written = self.place, array("I"), 0, 0
        # A row has the names of a file's owner and group.
        accounts = hash((text_of("/etc/passwd"), text_of("/etc/group"), self.root))
        settings = set(place.request.get("settings", []))
        for entry in (one for one in entries if one.path not in settings):
            is_plain = entry.kind == "file" and entry.whole is None and not entry.looks_like
            row = place.memory.recall((entry.path, accounts), entry.status) if is_plain else None
            try:
                if row is None and self.read_special(entry):
                    continue
                count, written = count + 1, max(written, entry.status.st_ctime_ns)
                if self.has_content and place.take("rows", 1):
                    if row is None or not place.take("bytes", entry.status.st_size):
                        row = self.row_of(entry, accounts)
                    rows.append(row)
            except FileNotFoundError:
                continue
        self.item["trace"] |= {"written": written}
        self.item |= {"count": count} | ({"rows": packed(rows)} if len(rows) == count else {})

    def row_of(self, entry: Entry, accounts: int) -> int:
        room, keys = self.place.room["bytes"], self.describe(entry)
        name = os.fsencode(entry.path[len(self.root) + 1 :])
        row = zlib.crc32(name + json.dumps([keys["facts"], keys.get("parts")]).encode())
        if "doubt" in keys:
            self.item["doubt"] = "it is so large that some of its files were compared only by their size"
        elif room - self.place.room["bytes"] == entry.status.st_size:
            # A row from memory must take the same room, so that the room ends at the same file.
            self.place.remember((entry.path, accounts), entry.status, row)
        return row


def is_passing(path: str) -> bool:
    return bool(PASSING.search(os.path.basename(path))) and path not in layouts.DATA


def names_in(path: str) -> Iterator[str]:
    """The names of all that is in a folder, but empty files. A file that is not empty has the name ``."""
    if not os.path.isdir(path):
        yield from [""] * bool(os.lstat(path).st_size)
    for folder, folders, names in os.walk(path):
        folders[:] = [name for name in folders if f"{folder}/{name}" not in layouts.LEFT_OUT]
        for name in folders + names:
            with contextlib.suppress(FileNotFoundError):
                if name in folders or os.lstat(f"{folder}/{name}").st_size:
                    yield files.shown(f"{folder}/{name}"[len(path) + 1 :] + "/" * (name in folders))
