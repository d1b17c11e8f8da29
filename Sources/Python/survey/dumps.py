"""Reads the programs of programs.toml, and those of a manifest's `baseline`, by the commands that dump them."""

import contextlib
import glob
import os
import re
import shlex
import tomllib
import zlib
from array import array
from collections import Counter, defaultdict
from collections.abc import Iterator

from configuration import Configuration
from place import Json, Place, Unreadable, label
from processes import Process, inode
from rows import packed

# The kernel keeps only so much of a program's name.
NAME_LENGTH = 15
# What an entry's commands can use. programs.toml explains it.
PRELUDE = r"""
shopt -s inherit_errexit
inside() { $INSIDE "$@"; }
opened() { find "/proc/$PID/fd" -type l -printf '%l\n' 2>/dev/null | grep -E "$1" | sort -u || true; }
option() { tr '\0' '\n' <"/proc/$PID/cmdline" | sed -En "/^--?$1\$/ {n;p;q}; s/^--?$1=//p"; }
records() { printf '%s%s\n' "$HEADING" "$*"; }
refuse() { printf '%s%s\n' "$REFUSAL" "$*"; exit 1; }
"""


class Program:
    """One running program, and its entry."""

    def __init__(self, place: Place, name: str, entry: Json, process: Process) -> None:
        self.place, self.entry, self.process = place, entry, process
        home, where = place.home(process)
        self.server: Json = {"place": home, "kind": "server", "name": name + where, "isExtra": "run" not in entry}
        # No record can begin with these by chance.
        self.heading, self.refusal = os.urandom(8).hex(), os.urandom(8).hex()
        own = {} if process.shares("mnt") else Configuration(place, process).variables
        self.variables = {name: value for name, value in own.items() if not name.startswith(("LD_", "BASH"))} | {
            "PATH": f"{own.get('PATH', os.environ['PATH'])}:{os.environ['PATH']}:/usr/sbin:/sbin",
            "INSIDE": " ".join(process.beside()),
            "PID": str(process.pid),
            "ADDRESSES": " ".join(f"{one[0]}:{one[1]}" for one in process.addresses() if not isinstance(one, str)),
            "HEADING": self.heading,
            "REFUSAL": self.refusal,
        }

    def run(self, script: str) -> Iterator[bytes]:
        """What a script prints. Its errors could quote a record, so only its exit status or its refusal is told."""
        text = f"{PRELUDE}\n{{\n{self.entry.get('setup', '')}\n{script}\n}} </dev/null 2>/dev/null"
        refusal = self.refusal.encode()
        for line in self.place.lines(["bash", "-euo", "pipefail"], text, self.variables):
            if line.startswith(refusal):
                raise Unreadable(line[len(refusal) :].decode(errors="replace").strip())
            yield line.removesuffix(b"\n")

    def files(self) -> dict[str, str]:
        """The inodes of the folders and files that its dump answers for, by their paths."""
        root, found = f"/proc/{self.process.pid}/root", {}
        for pattern in filter(None, map(os.fsdecode, self.run(self.entry["folders"]))):
            for path in glob.glob(root + os.path.join(self.process.link("cwd"), pattern)):
                with contextlib.suppress(FileNotFoundError):
                    found[path[len(root) :]] = inode(os.stat(path))
        return found

    def records(self) -> dict[str, Json]:
        """The keys of an item for each heading that has records."""
        ignored = [re.compile(pattern.encode()) for pattern in self.entry.get("ignore", [])]
        heading, name = self.heading.encode(), ""
        counts: Counter[str] = Counter()
        rows: dict[str, array[int]] = defaultdict(lambda: array("I"))
        for line in self.run(self.entry["dump"]):
            if line.startswith(heading):
                name = line[len(heading) :].decode(errors="replace")
                continue
            for pattern in ignored:
                line = pattern.sub(b"", line)
            if line:
                counts[name] += 1
                if self.place.take("rows", 1):
                    rows[name].append(zlib.crc32(line))
        return {
            name: {"count": count} | ({"rows": packed(rows[name])} if len(rows[name]) == count else {})
            for name, count in counts.items()
        }

    def read(self) -> None:
        """A program that cannot be dumped before the fault answers for no file, so its files are compared instead."""
        place, files, records = self.place, {}, {}
        if not place.is_first and (label(self.server), "") not in place.earlier:
            return
        with place.reading(self.server, "dump"):
            files = self.files()
            records = self.records()
            if place.is_first and "run" in self.entry and not records:
                raise Unreadable("its command prints nothing, so it could not show a loss")
        if place.is_first and "doubt" in self.server:
            next(one for one in place.survey["unread"] if one["what"] == self.server["name"])["paths"] = sorted(files)
            return
        about = {"owns": " ".join(files.values()), "process": str(self.process.pid)}
        server = place.add(**self.server, states=["runs"], about=about)
        for name, keys in sorted(records.items()):
            title = f"of {server['name']}" + (f", {name}" if name else "")
            place.add_within(server, "dump", title, server=label(server), **keys)


def of_manifest(entry: Json) -> Json:
    """An entry of `baseline`, in the form of those in programs.toml."""
    dump = f"inside sh -ec {shlex.quote(entry['run'])}" if entry["process"] else entry["run"]
    return entry | {"folders": shlex.join(["printf", r"%s\n", *entry["folders"]]), "dump": dump}


def read(place: Place) -> None:
    with open(f"{os.path.dirname(__file__)}/programs.toml", "rb") as file:
        entries = tomllib.load(file)
    entries |= {entry["name"]: of_manifest(entry) for entry in place.request.get("programs", [])}
    for name, entry in entries.items():
        names = [one[:NAME_LENGTH] for one in entry["process"]]
        for process in place.servers(*names) if names else [Process(os.getpid())]:
            Program(place, name, entry, process).read()
