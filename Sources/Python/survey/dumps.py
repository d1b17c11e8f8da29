"""Reads the programs of programs.toml, and those of a manifest's `baseline`, by the commands that dump them."""

import contextlib
import glob
import os
import re
import shlex
import threading
import tomllib
import zlib
from array import array
from collections import defaultdict
from collections.abc import Iterator

from configuration import Configuration
from place import Json, Place, Unreadable, label, lifetime
from processes import Process, inode
from rows import packed

with open(f"{os.path.dirname(__file__)}/programs.toml", "rb") as table:
    KNOWN = tomllib.load(table)
# The kernel keeps only so much of a program's name.
NAME_LENGTH = 15
# A program's variables that would disturb the machine's own commands, and text that is no variable.
DISTURBING = re.compile(r"LD_|BASH|TMPDIR$|.*\W|$")
# A command in which a shell only splits words and removes quotes, so that the machine's shell can do that.
PLAIN_COMMAND = re.compile(r"""[\w./-]+( ([\w ./:=,@%+-]|'[^']*'|"[^"$`\\]*")*)?""")
NO_SHELL = "sh is not installed where it runs, so `run` must be one command without pipes, variables or `*`"
# What an entry's commands can use. programs.toml explains it.
PRELUDE = r"""
shopt -s inherit_errexit nullglob
refuse() { echo "$*" >&3; exit 1; }
inside() { $INSIDE "$@" 3>&-; }
rooted() { python3 -IS -c "import glob, os, shutil, sys; os.chdir('/proc/$PID/cwd'); os.chroot('$ROOT'); $1" "${@:2}"; }
missing() { rooted 'print(next((name for name in sys.argv[1:] if not shutil.which(name)), ""))' "$@"; }
needs() { local name; name=$(missing "$@"); [ -z "$name" ] || refuse "$name is not installed where it runs"; }
contents() { rooted '
for path in sorted(glob.glob(sys.argv[1])) if "*" in sys.argv[1] else sys.argv[1:]:
    sys.stdout.buffer.write(open(path, "rb").read() + b"\n")' "$1"; }
opened() { find "/proc/$PID/fd" -type l -printf '%l\n' | grep -E "$1" | sort -u || true; }
option() { sed -zEn "/^--?($1)\$/ {n;p;q}; s/^--?($1)=//p" "/proc/$PID/cmdline" | tr -d '\0' | grep . || echo "${2-}"; }
fits() { [ -z "$IS_FIRST" ] || [[ $(du -sm "$ROOT$1" | cut -f 1) -le 32 ]] || refuse "$1 has more than 32 MB"; }
python() { python3 -IS -X utf8 -c "import json, re, sys; $1"; }
records() { printf '%s%s\n' "$HEADING" "$*"; }
"""


class Shell:
    """Runs the scripts of an entry for one process."""

    def __init__(self, place: Place, entry: Json, process: Process) -> None:
        self.place, self.entry, self.process = place, entry, process
        own = Configuration(place, process).variables
        self.variables = {name: value for name, value in own.items() if not DISTURBING.match(name)} | {
            "PATH": f"{own.get('PATH', os.environ['PATH'])}:{os.environ['PATH']}:/usr/sbin:/sbin",
            "HOME": "/root" if entry["process"] else os.path.expanduser("~"),
            "LC_ALL": "C",
            "INSIDE": " ".join(process.beside("--wd")),
            "PID": str(process.pid),
            "ROOT": f"/proc/{process.pid}/root",
            "ADDRESSES": " ".join(f"{one[0]}:{one[1]}" for one in process.addresses() if not isinstance(one, str)),
            "IS_FIRST": "yes" * place.is_first,
            # No record can begin with this by chance.
            "HEADING": os.urandom(8).hex(),
        }

    def run(self, script: str) -> Iterator[bytes]:
        """What a script prints. Its errors could quote a record, so only its exit status or its refusal is told."""
        text = f"{PRELUDE}\n{{\n{self.entry.get('setup', '')}\n{script}\n}} </dev/null 3>&2 2>/dev/null"
        for line in self.place.lines(["bash", "-euo", "pipefail"], text, self.variables):
            yield line.removesuffix(b"\n")

    def files(self) -> Iterator[tuple[str, str]]:
        """The path and the inode of each folder and file that its dump answers for."""
        root = self.variables["ROOT"]
        for pattern in filter(None, map(os.fsdecode, self.run(self.entry["folders"]))):
            for path in glob.glob(root + os.path.join(self.process.link("cwd"), pattern)):
                with contextlib.suppress(FileNotFoundError):
                    yield os.path.normpath(path[len(root) :]), inode(os.stat(path))

    def records(self) -> Iterator[tuple[str, int]]:
        """The heading and the checksum of each record."""
        ignored = [re.compile(pattern.encode()) for pattern in self.entry.get("ignore", [])]
        heading, name = self.variables["HEADING"].encode(), ""
        for line in self.run(self.entry["dump"]):
            if line.startswith(heading):
                name = line[len(heading) :].decode(errors="replace")
                continue
            for pattern in ignored:
                line = pattern.sub(b"", line)
            if line:
                yield name, zlib.crc32(line)


class Program:
    """A program on a machine or in a container. If it runs there twice, the records of both count together."""

    def __init__(self, place: Place, server: Json, entry: Json, processes: list[Process]) -> None:
        self.place, self.server, self.entry, self.processes = place, server, entry, processes
        self.settings: set[str] = set()
        self.files: dict[str, str] = {}
        self.lifetime: dict[str, str] = {}
        self.rows: dict[str, array[int]] = defaultdict(lambda: array("I"))

    def dump(self) -> None:
        place, room = self.place, self.place.room["rows"]
        with place.reading(self.server, "dump"):
            for process in self.processes:
                shell = Shell(place, self.entry, process)
                self.files.update(shell.files())
                if "settings" in self.entry:
                    self.settings.update(map(os.fsdecode, shell.run(self.entry["settings"])))
                # What the user has written a reader for is meant to last.
                self.lifetime = {} if "run" in self.entry else lifetime(process, *self.files)
                for count, (name, checksum) in enumerate(shell.records()):
                    # To go on would take the time of the other readers.
                    if place.is_first and count == room:
                        raise Unreadable(f"it has more than {room:,} records")
                    self.rows[name].append(checksum)
            if place.is_first and "run" in self.entry and not self.rows:
                raise Unreadable("its command prints nothing, so it could not show a loss")

    def report(self) -> None:
        """A program that cannot be dumped before the fault answers for no file, so its files are compared instead."""
        place, has_failed = self.place, "doubt" in self.server
        if place.is_first and has_failed:
            unread = next(one for one in place.survey["unread"] if one["what"] == self.server["name"])
            unread["paths"] = sorted(self.files)
            return
        about = {"owns": " ".join(self.files.values()), "process": str(self.processes[0].pid)} | self.lifetime
        server = place.add(**self.server, states=["runs"], about=about)
        for name, rows in [] if has_failed else sorted(self.rows.items()):
            title = f"of {server['name']}" + (f", {name}" if name else "")
            keys: Json = {"rows": packed(rows)} if place.take("rows", len(rows)) else {}
            if name in self.settings:
                keys["worth"] = "none"
            place.add_within(server, "dump", title, server=label(server), count=len(rows), **keys)


def of_manifest(entry: Json) -> Json:
    """An entry of `baseline`, in the form of those in programs.toml."""
    run = entry["run"].strip()
    dump = f"3>&- bash -euo pipefail -c {shlex.quote(run)}"
    if entry["process"]:
        plain = f"needs {run.split()[0]}; inside {run}" if PLAIN_COMMAND.fullmatch(run) else f"refuse '{NO_SHELL}'"
        dump = f'if [ -z "$(missing sh)" ]; then inside sh -ec {shlex.quote(run)}; else {plain}; fi'
    return entry | {"folders": shlex.join(["printf", r"%s\n", *entry["folders"]]), "dump": dump}


def running(place: Place, name: str, entry: Json) -> Iterator[Program]:
    """The programs of an entry. A later survey reads only those that the first one has read."""
    names, homes = [one[:NAME_LENGTH] for one in entry["process"]], defaultdict(list)
    for process in place.servers(*names) if names else [Process(os.getpid())]:
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            homes[place.home(process)].append(process)
    for (home, where), processes in sorted(homes.items()):
        server = {"place": home, "kind": "server", "name": name + where, "isPeripheral": "run" not in entry}
        if place.is_first or (label(server), "") in place.earlier:
            yield Program(place, server, entry, processes)


def read(place: Place) -> None:
    entries = KNOWN | {entry["name"]: of_manifest(entry) for entry in place.request.get("programs", [])}
    programs = [program for name, entry in entries.items() for program in running(place, name, entry)]
    threads = [threading.Thread(target=program.dump) for program in programs]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    # They share the room for rows, so their order must be fixed.
    for program in programs:
        program.report()
