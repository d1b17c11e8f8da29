"""The services of a machine: each unit, container and pod, with its processes and the files of its settings."""

import contextlib
import functools
import glob
import os
import re
import subprocess

from place import POD_UID, Json, Place, pod_of
from processes import Process

UNIT = re.compile(r"/system\.slice/(?:\S+\.slice/)*([^/\n]+)\.service")
PATH = re.compile(r"(?<![\w./])(?:/[\w.@-]+)+")
COMMENT = re.compile(r"(?m)^[ \t]*[#;].*")
MOST_FILES, MOST_BYTES = 200, 1 << 17


class Service:
    def __init__(self, kind: str, name: str) -> None:
        self.kind = kind
        self.name = name
        self.processes: list[Process] = []
        # What Docker or Podman says of a container.
        self.container: Json = {}
        # What a container mounts of its machine.
        self.mounts: list[str] = []
        # The files in which Docker or the kubelet keeps its output.
        self.outputs: list[str] = []

    @property
    def label(self) -> str:
        return f"{self.kind} {self.name}"

    def read(self, path: str) -> str:
        """A file below /proc/PID of its first process, with a line for each of its entries."""
        with contextlib.suppress(OSError):
            return self.processes[0].read(path).replace("\0", "\n")
        return ""

    @functools.cached_property
    def settings(self) -> dict[str, str]:
        """The texts that it is likely to read, without their comments, by their paths on the machine."""
        if self.kind != "unit":
            return texts_at(self.mounts, depth=2)
        unit = self.name.partition("@")[0]
        own = texts_at(glob.glob(f"/etc/systemd/system/{glob.escape(unit)}[@.]*"))
        named = filter(os.path.isfile, PATH.findall("\n".join([self.read("cmdline"), *own.values()])))
        beside = []
        with contextlib.suppress(OSError):
            if (folder := self.processes[0].link("cwd")) != "/":
                beside.append(f"{folder}/.env")
        return own | texts_at([*named, *beside, *in_etc(unit), *in_etc(self.processes[0].program)])

    def settings_of_package(self) -> dict[str, str]:
        """A package may name its folder unlike its unit, as BIND does. Finding the package takes a moment."""
        if self.kind != "unit":
            return {}
        command = ["dpkg-query", "--search", self.processes[0].link("exe")]
        return texts_at(in_etc(subprocess.run(command, capture_output=True, text=True).stdout))


def in_etc(name: str) -> list[str]:
    """For `redis-server` these are /etc/redis, /etc/redis.conf, /etc/default/redis-server and the like."""
    if not (stem := re.match("[a-z]{3,}", name)) or stem[0] == "systemd":
        return []
    patterns = [f"/etc/{stem[0]}", f"/etc/{stem[0]}[!a-z]*", f"/etc/default/{stem[0]}*"]
    return [path for pattern in patterns for path in sorted(glob.glob(pattern))]


def texts_at(paths: list[str], depth: int = 3) -> dict[str, str]:
    """The small text files at or below some paths."""
    found = {}
    for path in paths:
        files = [path]
        for level in range(1, depth + 1):
            if len(files) < MOST_FILES:
                files += sorted(glob.glob(glob.escape(path) + "/*" * level, include_hidden=True))
        for name in files[:MOST_FILES]:
            with contextlib.suppress(OSError, UnicodeError):
                # A file below /proc has no size, and reading it may block.
                if os.path.isfile(name) and 0 < os.path.getsize(name) <= MOST_BYTES:
                    with open(name) as file:
                        found[name] = COMMENT.sub("", file.read())
    return found


def service_of(process: Process, place: Place) -> Service | None:
    if pod := pod_of(process):
        service = Service("pod", pod)
        service.outputs = glob.glob(f"/var/log/pods/*_{POD_UID.findall(process.read('mountinfo'))[0]}/*/*.log")
        return service
    if container := place.container_of(process):
        service = Service("container", container["Name"])
        service.container = container
        service.mounts = [mount["Source"] for mount in container["Mounts"] if mount["Source"].count("/") > 1]
        service.outputs = list(filter(None, [container.get("LogPath")]))
        return service
    unit = UNIT.search(process.read("cgroup"))
    return Service("unit", unit[1]) if unit else None


def running() -> list[Service]:
    place = Place({"place": "", "seconds": 30})
    found: dict[str, Service] = {}
    for _, process in sorted(place.processes.items()):
        with contextlib.suppress(OSError):
            if process.program and (service := service_of(process, place)):
                found.setdefault(service.label, service).processes.append(process)
    return list(found.values())
