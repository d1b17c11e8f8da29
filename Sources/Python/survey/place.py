"""What all readers share: the place that they read, and the items that they report."""

import contextlib
import functools
import glob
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

from memory import Memory
from processes import Process, inode, running

Json = dict[str, Any]

# The place of all that belongs to pods, which may move to another machine.
KUBERNETES = "kubernetes"
# The part of a pod's name that is new whenever the pod is.
POD_SUFFIX = re.compile(r"(-[b-df-hj-np-tv-xz24-9]{6,10})?-[b-df-hj-np-tv-xz24-9]{5}$")
# The kubelet gives this mount to each container.
POD_UID = re.compile(r"/pods/([0-9a-f-]{32,36})/etc-hosts /etc/hosts ")
EMPTY_DIRS = "volumes/kubernetes.io~empty-dir"
# An operator such as CloudNativePG counts its instances from 1, and gives a replaced one the next number.
SERIAL = re.compile(r"-[1-9]\d*(?=(-[a-z]+)*$)")


class Unreadable(Exception):
    """A program has refused to answer."""


class TimedOut(Unreadable):
    def __init__(self) -> None:
        super().__init__("it gave no answer in time")


def label(item: Json) -> str:
    """How messages and `mayDiffer` name an item."""
    return f"{item['place']}: {item['kind']} {item['name']}"


def predecessors(new: Iterable[str], gone: Iterable[str]) -> dict[str, str]:
    """Pairs new names with those that are gone, where only a serial number differs, as in `db-4` and `db-2`."""
    found, left = {}, sorted(gone)
    for name in sorted(new):
        if old := next((old for old in left if SERIAL.sub("-", old) == SERIAL.sub("-", name)), None):
            found[name] = old
            left.remove(old)
    return found


def pod_of(process: Process) -> str | None:
    """Its pod as NAMESPACE/NAME, without the part that is always new."""
    if pod := POD_UID.search(process.read("mountinfo")):
        for namespace, name, uid in (folder.split("_") for folder in os.listdir("/var/log/pods")):
            if uid == pod[1]:
                return f"{namespace}/{POD_SUFFIX.sub('', name)}"
    return None


def lifetime(process: Process, *paths: str) -> dict[str, str]:
    """For an item's `about`, the UID of the process's pod, if each of these paths of it is in an emptyDir."""
    table = process.read("mountinfo")
    if not paths or not (pod := POD_UID.search(table)):
        return {}
    # One in memory is a file system of its own, and so its mount does not show the kubelet's folder.
    in_memory = map(os.stat, filter(os.path.ismount, glob.glob(f"/var/lib/kubelet/pods/{pod[1]}/{EMPTY_DIRS}/*")))
    devices = {f"{os.major(one.st_dev)}:{os.minor(one.st_dev)}" for one in in_memory}
    is_empty_dir = {
        f"{point.rstrip('/')}/": device in devices or f"/{pod[1]}/{EMPTY_DIRS}/" in source
        for _, _, device, source, point, *_ in map(str.split, table.splitlines())
    }
    nearest = (max(filter(f"{path}/".startswith, is_empty_dir), key=len, default="") for path in paths)
    return {"endsWithPod": pod[1]} if all(map(is_empty_dir.get, nearest)) else {}


class Place:
    """A machine or the operator's side. `request` is a SurveyRequest, and `survey` becomes a LabSurvey."""

    def __init__(self, request: Json) -> None:
        self.request = request
        self.name: str = request["place"]
        self.deadline: float = time.monotonic() + request["seconds"]
        self.survey: Json = {"items": [], "unread": [], "starting": []}
        self.memory = Memory()
        # The inodes of the SQLite databases that have been read.
        self.databases: set[str] = set()
        # What the first survey of the lab has found. A later one must read the same things in the same way.
        self.is_first = "earlier" not in request
        self.earlier: dict[tuple[str, str], Json] = {
            (label(item), item["within"]): item for item in request.get("earlier", [])
        }
        # Most files have no such item, and these show that at once.
        self.earlier_names = {os.path.basename(item["name"]) for item in self.earlier.values()}
        # A folder may grow, and must still have the same items.
        self.growth = 1 if self.is_first else 3
        self.most_files = 10_000 * self.growth
        # These bound the time, the memory and the size of the answer. Internals/survey.md states them.
        self.room = {"rows": 1_500_000, "cells": 300_000, "files": self.most_files, "bytes": 1 << 30}
        self.room |= {"lines": 100_000 * self.growth, "live lines": 300_000 * self.growth}
        # A change may rename, move and widen things, so more is read to know them again (docs/reference/changes.md).
        self.is_for_change: bool = request.get("isForChange", False)
        if self.is_for_change:
            self.room["cells"] = 600_000 if self.is_first else 1_200_000

    def add(self, kind: str, name: str, states: Iterable[str | None] = (), **more: Any) -> Json:
        """Reports an item. The keys are those of LabSurvey.Item."""
        item = {"place": self.name, "kind": kind, "name": name} | more
        if states := sorted({state for state in states if state}):
            item["states"] = states
        self.survey["items"].append(item)
        return item

    def add_within(self, parent: Json, kind: str, name: str, states: Iterable[str | None] = (), **more: Any) -> Json:
        inherited = {key: parent[key] for key in ("place", "isPeripheral", "server") if key in parent}
        return self.add(kind, name, states, within=f"{parent['kind']} {parent['name']}", **inherited | more)

    def add_server(self, process: Process, name: str, data: str = "cwd", **more: Any) -> Json:
        """Reports a server before it is asked, so that its files are known as its own even if it does not answer.

        `data` is the folder of its data, below /proc/PID.
        """
        home, where = self.home(process)
        about = {"folder": inode(process.status(data)), "where": where.strip()}
        about |= {"node": self.name, "process": str(process.pid)}
        about |= lifetime(process, process.link(data) if data == "cwd" else data.removeprefix("root"))
        return self.add("server", name.format(where=where), ["runs"], place=home, about=about, **more)

    def add_container(self, key: str, home: str, workload: str, name: str, image: str) -> None:
        """Reports a LabSurvey.Container."""
        container = {"id": key, "place": home, "workload": workload, "name": name, "image": image}
        self.survey.setdefault("containers", []).append(container)

    def add_right(self, holder: str, deed: str, targets: list[str], **more: Any) -> None:
        """Reports a right. The keys are those of LabSurvey.Right."""
        self.survey.setdefault("rights", []).append({"holder": holder, "deed": deed, "targets": targets} | more)

    def note_role(self, server: Json, role: dict[str, str]) -> None:
        """Adds a server's part in replication. A replica may need a moment to connect after a boot."""
        server["about"] |= role
        if "standbyOf" in role and "follows" not in role:
            self.survey["starting"].append(f"the standby on {self.name} does not follow its primary")

    def take(self, what: str, amount: int) -> bool:
        """Takes this much of the room for rows, cells, lines, files or bytes, if that much is left."""
        if amount > self.room[what]:
            return False
        self.room[what] -= amount
        return True

    @contextlib.contextmanager
    def reading(self, what: str | Json, *kinds: str, place: str | None = None) -> Iterator[None]:
        """Reports an error as something that was not read, so that items of these kinds are not taken for lost.

        `what` is a few words, or the item whose content is read.
        """
        try:
            yield
        except Exception as error:
            # The text of another error could quote data.
            reason = (str(error) if isinstance(error, Unreadable | OSError) else type(error).__name__)[:160]
            if not isinstance(what, str):
                what["doubt"], place = f"it could not be read: {reason}", what["place"]
                what = what["name"] if what["kind"] == "server" else f"{what['kind']} {what['name']}"
            unread: Json = {"place": place or self.name, "what": what, "kinds": kinds, "reason": reason}
            # urllib wraps the error of its socket.
            if isinstance(error, TimedOut) or isinstance(getattr(error, "reason", error), TimeoutError):
                unread["isTimeout"] = True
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
                raise TimedOut
            if child.returncode != 0:
                errors.seek(0)
                raise Unreadable(errors.readline().decode(errors="replace").strip() or f"exit {child.returncode}")

    def ask(self, *command: str) -> str:
        return b"".join(self.lines(command)).decode(errors="replace")

    @functools.cached_property
    def containers(self) -> list[Json]:
        """What Docker and Podman say of their containers. Asking would start a Docker that is stopped."""
        engines = [["docker"]] * bool(self.servers("dockerd")) + [["podman"]] * os.path.isdir("/run/libpod")
        # Without root, each user has a Podman of his own.
        for folder in glob.glob("/run/user/*/libpod"):
            user, runtime = pwd.getpwuid(os.stat(folder).st_uid).pw_name, os.path.dirname(folder)
            if user != "root":
                engines.append(["runuser", f"--user={user}", "--", "env", f"XDG_RUNTIME_DIR={runtime}", "podman"])
        found = []
        for engine in (engine for engine in engines if shutil.which(engine[-1])):
            if ids := self.ask(*engine, "ps", "--all", "--quiet").split():
                found += [
                    one | {"isPeripheral": len(engine) > 1} for one in json.loads(self.ask(*engine, "inspect", *ids))
                ]
        return [one | {"Name": one["Name"].lstrip("/")} for one in found if not one["Name"].startswith("/k8s_")]

    @functools.cached_property
    def processes(self) -> dict[int, Process]:
        return running()

    @functools.cached_property
    def written_files(self) -> set[str]:
        """The inodes of the files that are open for writing."""
        return {file for process in self.processes.values() for file in process.written_files()}

    @functools.cached_property
    def mapped_files(self) -> set[int]:
        return {number for process in self.processes.values() for number in process.mapped_files()}

    def is_written(self, status: os.stat_result) -> bool:
        return "traces" not in self.request["readers"] and inode(status) in self.written_files

    def remember(self, what: object, status: os.stat_result, value: object) -> None:
        """A program may write to a file through a mapping, which does not always give it a new ctime."""
        if not self.is_written(status) and status.st_ino not in self.mapped_files:
            self.memory.learn(what, status, value)

    def servers(self, *programs: str) -> list[Process]:
        """The processes of these programs, without the workers that they have started."""
        found = {pid: one for pid, one in self.processes.items() if one.program in programs}
        return [one for one in found.values() if one.parent not in found]

    def container_of(self, process: Process) -> Json | None:
        return next((one for one in self.containers if process.shares("mnt", one["State"]["Pid"])), None)

    def first_name(self, pod: str, program: str) -> str:
        """The name that the first survey had for a server's pod, which is another if the pod has replaced one."""
        servers = [
            item["about"] for item in self.earlier.values() if "node" in item["about"] and item["kind"] == "server"
        ]
        nodes = {about["where"].removeprefix("in pod "): about["node"] for about in servers}
        # A StatefulSet counts from 0, and keeps its names.
        if not nodes or pod in nodes or SERIAL.sub("-0", pod) in nodes:
            return pod
        here = set(filter(None, map(pod_of, self.servers(program))))
        new, absent = here - set(nodes), set(nodes) - here
        # One that was on another machine may still run there, and so is only the second choice.
        gone = [name for name in absent if nodes[name] == self.name]
        return (predecessors(new, absent) | predecessors(new, gone)).get(pod, pod)

    def home(self, process: Process) -> tuple[str, str]:
        """The place of a process, and words such as ` in container db` for the names of its items."""
        if pod := pod_of(process):
            return KUBERNETES, f" in pod {self.first_name(pod, process.program)}"
        container = self.container_of(process)
        return self.name, f" in container {container['Name']}" if container else ""
