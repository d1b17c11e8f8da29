"""What all readers share: the place that they read, its processes, and the items that they report."""

import contextlib
import functools
import grp
import json
import os
import pwd
import re
import shutil
import subprocess
import tempfile
import time
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

Json = dict[str, Any]

# The place of all that belongs to pods, which may move to another machine.
KUBERNETES = "kubernetes"
# The part of a pod's name that is new whenever the pod is.
POD_SUFFIX = re.compile(r"(-[b-df-hj-np-tv-xz24-9]{6,10})?-[b-df-hj-np-tv-xz24-9]{5}$")


class Unreadable(Exception):
    """A program has refused to answer."""


def ownership(status: os.stat_result) -> dict[str, str]:
    """A file's owner and mode. The owner is named, since a rebuilt machine may give him another number."""
    return {"owner": owner(status.st_uid, status.st_gid), "mode": f"{status.st_mode & 0o7777:04o}"}


@functools.cache
def owner(user: int, group: int) -> str:
    try:
        return f"{pwd.getpwuid(user).pw_name}:{grp.getgrgid(group).gr_name}"
    except KeyError:
        return f"{user}:{group}"


class Place:
    """A machine or the operator's side. `request` is a SurveyRequest, and `survey` becomes a LabSurvey."""

    def __init__(self, request: Json) -> None:
        self.request = request
        self.name: str = request["place"]
        self.deadline: float = time.monotonic() + request["seconds"]
        self.survey: Json = {"items": [], "unread": [], "starting": []}
        # These bound the time, the memory and the size of the answer. docs/survey.md states them.
        self.room = {"rows": 1_500_000, "cells": 300_000, "files": 10_000, "bytes": 1 << 30}
        # The device and inode of each SQLite database that has been read.
        self.databases: set[tuple[int, int]] = set()

    def add(self, kind: str, name: str, states: Iterable[str | None] = (), **more: Any) -> Json:
        """Reports an item. The keys are those of LabSurvey.Item."""
        item = {"place": self.name, "kind": kind, "name": name, "within": "", "facts": {}, "about": {}} | more
        item["states"] = sorted({state for state in states if state})
        self.survey["items"].append(item)
        return item

    def add_within(self, parent: Json, kind: str, name: str, states: Iterable[str | None] = (), **more: Any) -> Json:
        return self.add(kind, name, states, place=parent["place"], within=f"{parent['kind']} {parent['name']}", **more)

    def take(self, what: str, amount: int) -> bool:
        """Takes this much of the room for rows, cells, files or bytes, if that much is left."""
        if amount > self.room[what]:
            return False
        self.room[what] -= amount
        return True

    @contextlib.contextmanager
    def reading(self, what: str, *kinds: str, place: str | None = None) -> Iterator[None]:
        """Reports an error as something that was not read, so that items of these kinds are not taken for lost."""
        try:
            yield
        except Exception as error:
            # The text of another error could quote data.
            reason = str(error) if isinstance(error, Unreadable | OSError) else type(error).__name__
            unread = {"place": place or self.name, "what": what, "kinds": kinds, "reason": reason[:160]}
            self.survey["unread"].append(unread)

    def lines(self, command: Sequence[str], text: str = "", variables: dict[str, str] | None = None) -> Iterator[bytes]:
        """The lines that a command prints, as they come. `text` is its input."""
        limit = ["timeout", "--kill-after=1", f"{max(1, self.deadline - time.monotonic()):.0f}"]
        with tempfile.TemporaryFile(dir="/dev/shm") as given, tempfile.TemporaryFile(dir="/dev/shm") as errors:
            given.write(text.encode())
            given.seek(0)
            with subprocess.Popen(
                [*limit, *command],
                stdin=given,
                stdout=subprocess.PIPE,
                stderr=errors,
                env=os.environ | (variables or {}),
            ) as child:
                yield from child.stdout or ()
            if child.returncode == 124:
                raise Unreadable("it gave no answer in time")
            if child.returncode != 0:
                errors.seek(0)
                raise Unreadable(errors.readline().decode(errors="replace").strip() or f"exit {child.returncode}")

    def ask(self, *command: str) -> str:
        return b"".join(self.lines(command)).decode(errors="replace")

    @functools.cached_property
    def containers(self) -> list[Json]:
        """What Docker and Podman say of their containers. Asking would start a Docker that is stopped."""
        engines = {"docker": bool(self.servers("dockerd")), "podman": os.path.isdir("/run/libpod")}
        found = []
        for program in (program for program, runs in engines.items() if runs and shutil.which(program)):
            if ids := self.ask(program, "ps", "--all", "--quiet").split():
                found += json.loads(self.ask(program, "inspect", *ids))
        return [one | {"Name": one["Name"].lstrip("/")} for one in found if not one["Name"].startswith("/k8s_")]

    @functools.cached_property
    def processes(self) -> dict[int, "Process"]:
        found = {}
        for pid in map(int, filter(str.isdigit, os.listdir("/proc"))):
            with contextlib.suppress(OSError):
                found[pid] = Process(pid)
        return found

    def servers(self, *programs: str) -> list["Process"]:
        """The processes of these programs, without the workers that they have started."""
        running = {pid: one for pid, one in self.processes.items() if one.program in programs}
        return [one for one in running.values() if one.parent not in running]

    def home(self, process: "Process") -> tuple[str, str]:
        """The place of a process, and words such as ` in container db` for the names of its items."""
        if pod := re.search(r"/pods/([0-9a-f-]{32,36})/etc-hosts /etc/hosts ", process.read("mountinfo")):
            for namespace, name, uid in (folder.split("_") for folder in os.listdir("/var/log/pods")):
                if uid == pod[1]:
                    return KUBERNETES, f" in pod {namespace}/{POD_SUFFIX.sub('', name)}"
        for container in self.containers:
            first = self.processes.get(container["State"]["Pid"])
            if first and first.link("ns/mnt") == process.link("ns/mnt"):
                return self.name, f" in container {container['Name']}"
        return self.name, ""


class Process:
    """A process of a machine, which may be in a container."""

    def __init__(self, pid: int) -> None:
        self.pid = pid
        name, _, rest = self.read("stat").partition("(")[2].rpartition(") ")
        state, parent = rest.split()[:2]
        self.program, self.parent = name if state != "Z" else "", int(parent)

    def read(self, path: str) -> str:
        with open(f"/proc/{self.pid}/{path}", errors="replace") as file:
            return file.read()

    def link(self, path: str) -> str:
        return os.readlink(f"/proc/{self.pid}/{path}")

    def setting(self, *names: str) -> str:
        """The first of these variables that it has. Official images also take each from the file in NAME_FILE."""
        variables = dict(pair.partition("=")[::2] for pair in self.read("environ").split("\0"))
        for name in names:
            if variables.get(name):
                return variables[name]
            if path := variables.get(f"{name}_FILE"):
                return self.read(f"root/{path}").strip()
        return ""

    def beside(self, *command: str, user: int = 0, group: int = 0) -> list[str]:
        """A command that sees this process's files and network, whichever program has made its container."""
        spaces = ["--mount", "--net", "--pid", "--root"]
        return ["nsenter", f"--target={self.pid}", *spaces, f"--setuid={user}", f"--setgid={group}", *command]
