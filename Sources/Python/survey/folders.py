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
import repositories
import rewritten
import sqlite
from place import Json, Place, label
from processes import inode
from rows import packed

# Logs, caches and temporary files.
PASSING = re.compile(
    r"\.(log(\.\d+)?(\.gz)?|pid|lock|tmp|cache)$|^(\.?cache|tmp|logs?|lock|lost\+found|__pycache__)$|^\.nfs[0-9a-f]+$"
)
# What a server only reads of the files in its own folder.
SETTINGS = re.compile(r"\.(conf|cnf)$")
# Of a folder with too many files, only so many have a part in its trace.
MOST_TRACED = 10_000


class Entry(NamedTuple):
    kind: str
    path: str
    status: os.stat_result
    # For what a program rewrites by itself, further keys of its item.
    whole: Json | None = None


class Folder:
    """A data folder or a volume. `kind`, `name` and `home` are those of its item."""

    def __init__(self, place: Place, kind: str, name: str, root: str, home: str, is_extra: bool = False) -> None:
        self.place, self.root = place, root
        self.item: Json = {"place": home, "kind": kind, "name": name} | ({"isExtra": True} if is_extra else {})
        self.within = f"{kind} {name}"
        self.has_content = "traces" not in place.request["readers"]
        reported = [one for one in place.survey["items"] if one["kind"] == "server"]
        self.servers = {one.get("about", {}).get("folder"): one for one in place.request.get("servers", []) + reported}

    def counts(self, entry: Entry) -> bool:
        """Whether it is compared. What is below a folder may be, even if the folder is not."""
        return True

    def leaves_out(self, path: str, is_folder: bool) -> bool:
        """Whether it is left out with all that is below it."""
        return False

    def name(self, path: str) -> str:
        return files.shown(path if self.item["kind"] == "folder" else os.path.relpath(path, self.root))

    def earlier(self, kind: str, path: str) -> Json:
        """What the first survey has reported of it; nothing for a plain file."""
        if path == self.root:
            return self.place.earlier.get((label(self.item), ""), {})
        return self.place.earlier.get((f"{self.item['place']}: {kind} {self.name(path)}", self.within), {})

    def walk(self, folder: str, status: os.stat_result) -> Iterator[Entry]:
        """All that is below a folder. That is the folder itself, if it can only be judged as a whole."""
        statuses = {}
        with contextlib.suppress(FileNotFoundError, NotADirectoryError), os.scandir(folder) as listing:
            for one in listing:
                if not self.leaves_out(one.path, one.is_dir(follow_symlinks=False)):
                    with contextlib.suppress(FileNotFoundError):
                        statuses[one.name] = one.stat(follow_symlinks=False)
        names = set(statuses)
        server = self.servers.get(inode(status))
        of_server: Json = {"server": server["about"].get("reader", label(server))} if server else {}
        # Redis may share its folder with others.
        servers_names = server["about"].get("files", "").split("/") if server else []
        if repositories.is_repository(names) and shutil.which("git"):
            yield Entry("repository", folder, status)
            return
        whole = of_server if servers_names == [""] else self.as_a_whole(folder, statuses)
        if whole is not None:
            yield Entry("folder", folder, status, whole)
            names = {name for name in names if SETTINGS.search(name)}
        elif folder != self.root:
            yield Entry("folder", folder, status)
        for name, status in sorted(statuses.items()):
            path, is_folder = f"{folder}/{name}", stat.S_ISDIR(status.st_mode)
            if name not in names or PASSING.search(name):
                continue
            if name in servers_names or (not is_folder and self.earlier("file", path).get("isWhole")):
                yield Entry("folder" if is_folder else "file", path, status, of_server)
            elif is_folder:
                yield from self.walk(path, status)
            elif stat.S_ISREG(status.st_mode) or stat.S_ISLNK(status.st_mode):
                if not sqlite.is_companion(name, names):
                    yield Entry("file", path, status)

    def as_a_whole(self, folder: str, statuses: dict[str, os.stat_result]) -> Json | None:
        names = set(statuses)
        if (keys := rewritten.by_its_signs(folder, names)) is not None:
            return keys
        if not self.place.is_first:
            return {} if self.earlier("folder", folder).get("isWhole") else None
        written = [
            name
            for name, status in statuses.items()
            if self.place.is_written(status)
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
        about = {"path": self.root, "machine": place.name}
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
                    keys = self.describe(entry) if self.has_content else {}
                    trace = files.trace(place, entry.path, entry.status)
                    place.add_within(self.item, entry.kind, self.name(entry.path), trace=trace, **keys)

    def describe(self, entry: Entry) -> Json:
        return files.describe(self.place, entry.path, entry.status)

    def read_special(self, entry: Entry) -> bool:
        """Reads an entry that is not compared by its bytes, and returns whether it is one."""
        place, name, path = self.place, self.name(entry.path), entry.path
        if entry.whole is not None:
            item = (
                self.item if path == self.root else place.add_within(self.item, entry.kind, name, about={"path": path})
            )
            item |= {
                "isWhole": True,
                "facts": files.ownership(entry.status),
                "trace": rewritten.trace(path),
            } | entry.whole
            if self.has_content and "server" not in item:
                item["about"] |= rewritten.content(place, path)
        elif entry.kind == "repository":
            item = place.add_within(self.item, "repository", name, trace=rewritten.trace(f"{path}/refs"))
            if self.has_content:
                repositories.read(place, item, path)
        elif self.has_content and stat.S_ISREG(entry.status.st_mode) and sqlite.is_database(path):
            where = "" if name.startswith("/") else f" in {self.within}"
            is_extra = self.item.get("isExtra", False) and not sqlite.has_usual_name(path)
            sqlite.read_database(place, path, name + where, self.item["place"], is_extra)
        else:
            return False
        return True

    def sum_up(self, entries: Iterator[Entry]) -> None:
        """Keeps four bytes for each file, as for the rows of a table. A difference is then counted, and not named."""
        rows, lives, count, written = array("I"), array("I"), 0, 0
        for entry in entries if self.has_content else itertools.islice(entries, MOST_TRACED):
            with contextlib.suppress(FileNotFoundError):
                if self.read_special(entry):
                    continue
                name = os.fsencode(os.path.relpath(entry.path, self.root))
                count += 1
                if count <= MOST_TRACED:
                    lives.append(zlib.crc32(b"%s %d" % (name, files.birth(entry.path, entry.status))))
                    written = max(written, entry.status.st_ctime_ns)
                if self.has_content and self.place.take("rows", 1):
                    keys = self.describe(entry)
                    rows.append(zlib.crc32(name + json.dumps([keys["facts"], keys.get("parts")]).encode()))
                    if "doubt" in keys:
                        self.item["doubt"] = "it is so large that some of its files were compared only by their size"
        self.item["trace"] |= {"written": written, "files": packed(lives)}
        self.item |= {"count": count} | ({"rows": packed(rows)} if len(rows) == count else {})
