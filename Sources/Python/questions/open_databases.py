"""Asks which databases are in use. An app that has lost the path of its own makes an empty one, and looks healthy."""

import contextlib
import os
import re
import stat
from collections import defaultdict
from collections.abc import Iterator

import database_clients
import mounts
from asking import Asking
from daemons import Service
from processes import Process

SQLITE = b"SQLite format 3\0"
# The folder of a volume is new for each pod.
OF_A_POD = re.compile(r"^/var/lib/kubelet/pods/[^/]+/volumes/")


def sqlite_files(process: Process) -> Iterator[str]:
    for descriptor in process.written_descriptors():
        with contextlib.suppress(OSError):
            status = process.status(descriptor)
            if stat.S_ISREG(status.st_mode) and status.st_size and status.st_nlink:
                with open(f"/proc/{process.pid}/{descriptor}", "rb") as file:
                    if file.read(len(SQLITE)) == SQLITE:
                        yield process.descriptors[descriptor]


def stored_at(process: Process, path: str) -> str:
    """The volume and the path at which a container's file is stored; nothing if it is in none of its mounts."""
    around = [one for one in mounts.table_of(process) if mounts.is_at(path, one.point)]
    mount = max(reversed(around), key=lambda one: len(one.point), default=None)
    if not mount or mount.point == "/":
        return ""
    folders = [one.point for one in mounts.table_of(Process(os.getpid())) if one.device == mount.device]
    source = mounts.stored_at(process, mount, sorted(folders, key=lambda one: not OF_A_POD.match(one)))
    return OF_A_POD.sub("", source) + path.removeprefix(mount.point) if source else ""


def ask(asking: Asking, services: list[Service]) -> None:
    """A database that is stored where it was in the base keeps the name that it had there.

    If a container has another volume under an old path, the survey decides whether the data has come along.
    """
    # For each client, where each of its databases is stored.
    opened: dict[str, dict[str, str]] = defaultdict(dict)
    is_watched = database_clients.is_watching()
    for client, databases in database_clients.used(asking).items():
        opened[client] |= databases
    for service in services:
        for process in service.processes:
            with contextlib.suppress(OSError):
                opened[service.name] |= {path: stored_at(process, path) for path in sqlite_files(process)}
                if not is_watched and (session := database_clients.SESSION.match(process.read("cmdline"))):
                    opened[f"user {session[1]}"][session[2]] = ""
    earlier = dict(asking.questions("databases", lambda: [pair for pair in opened.items() if pair[1]]))
    for client in opened.keys() & earlier:
        old_names = {stored: name for name, stored in earlier[client].items() if stored}
        names = {old_names.get(stored, name) for name, stored in opened[client].items()}
        asking.answer("database", asking.place, f"open database of {client}", "works", grants=sorted(names))
