"""Reads what each container sees of the machine's data, and at which paths its program looks for that data."""

import contextlib
import glob
import itertools
import os
import re
from collections import defaultdict
from collections.abc import Iterator

import files
import mounts
import roots
import texts
from configuration import Configuration
from mounts import Mount, is_at
from place import Json, Place
from processes import Process
from rows import digest
from system_folders import is_of_the_machine

# The kubelet gives each container a file for its last words.
OF_A_POD = re.compile(r"/pods/([0-9a-f-]{32,36})/containers/([^/\s]+)/")
KUBELET = "/var/lib/kubelet"
# A path, also at the end of a URL such as `sqlite:////data/app.db`.
WORD = re.compile(r"[\w./@-]+")
COMMENT = re.compile(r"(?m)^[ \t]*[#;].*")
MOST_FILES = 200


def start_of(process: Process) -> float:
    """In seconds after the machine's start."""

    def ticks(one: Process) -> int:
        return int(one.read("stat").rpartition(") ")[2].split()[19])

    return (ticks(process) - ticks(Process(1))) / os.sysconf("SC_CLK_TCK")


def texts_in(process: Process, mount: Mount) -> Iterator[str]:
    """The settings in a mount. Where a program also keeps its data, they are known by their names."""
    top = f"/proc/{process.pid}/root{mount.point}"
    below = (path for depth in ("/*", "/*/*") for path in glob.iglob(glob.escape(top) + depth, include_hidden=True))
    if not mount.is_read_only:
        likely = itertools.islice(below, 10 * MOST_FILES)
        below = (path for path in likely if texts.WITH_SETTINGS.search(path) or path.endswith((".json", ".php")))
    for path in [top, *itertools.islice(below, MOST_FILES)]:
        with contextlib.suppress(OSError, UnicodeError):
            if os.path.isfile(path) and 0 < os.path.getsize(path) <= texts.MOST_BYTES_OF_A_SETTING:
                with open(path) as file:
                    yield COMMENT.sub("", file.read())


class Paths:
    """Finds the paths of a container in texts. Any other word could be a password."""

    def __init__(self, process: Process, points: set[str]) -> None:
        self.top, self.folder, self.points = f"/proc/{process.pid}/root", process.link("cwd"), points

    def of(self, word: str) -> str | None:
        if not word.startswith(("/", "./")) and self.folder == "/":
            return None
        path = "/" + os.path.normpath(os.path.join(self.folder, word)).lstrip("/")
        is_at_mount = word.startswith("/") and any(is_at(path, point) or is_at(point, path) for point in self.points)
        return files.shown(path) if path != "/" and (is_at_mount or os.path.lexists(self.top + path)) else None

    def named(self, arguments: list[str]) -> Iterator[str]:
        # An entry point may link the path that its program knows to a new one.
        links = (point for point in self.points if os.path.islink(self.top + point))
        targets = [os.path.join(os.path.dirname(link), os.readlink(self.top + link)) for link in links]
        return filter(None, map(self.of, set(WORD.findall("\n".join([*arguments, self.folder, *targets])))))

    def by_setting(self, settings: list[str]) -> dict[str, list[str]]:
        """The first word of a line is taken for the name of its setting."""
        found = defaultdict(set)
        for words in filter(None, map(WORD.findall, set("\n".join(settings).splitlines()))):
            name = words[words[0] == "export" and len(words) > 1]
            for path in filter(None, map(self.of, words)):
                found[digest(b"" if self.of(name) == path else name.encode())].add(path)
        return {name: sorted(paths) for name, paths in found.items()}


def written_in(process: Process, point: str) -> Iterator[str]:
    """The files and empty folders at a path that were written after the container's start."""
    top, started = f"/proc/{process.pid}/root", texts.boot_time() + start_of(process)
    if os.path.islink(top + point):
        return
    for folder, folders, names in itertools.islice(os.walk(top + point), MOST_FILES):
        for path in [f"{folder}/{name}" for name in names[:MOST_FILES]] if names or folders else [folder]:
            with contextlib.suppress(OSError):
                if os.lstat(path).st_mtime >= started:
                    yield path.removeprefix(top)


def covered(paths: dict[Mount, str | None]) -> Iterator[str]:
    """The folders of the machine that have files, and on which the container has mounted something else."""
    for mount in paths:
        around = [other for other in paths if other != mount and is_at(mount.point, other.point)]
        if (outer := max(around, key=lambda one: len(one.point), default=None)) and paths[outer]:
            folder = f"{paths[outer]}{mount.point.removeprefix(outer.point)}"
            with contextlib.suppress(OSError), os.scandir(folder) as entries:
                if any(entries):
                    yield folder


class Reader:
    def __init__(self, place: Place) -> None:
        self.place = place
        self.own_mounts = mounts.table_of(Process(os.getpid()))
        folders = {name: roots.folder_of_claim(place, volume) for name, volume in place.request["claims"].items()}
        self.claims = {folder: name for name, folder in folders.items() if folder}

    def source(self, path: str | None, volumes: list[str]) -> str | None:
        """A ContainerView.Mount's `source`. The files of the system and of the kubelet have none."""
        if path is None:
            return None
        if folder := next((folder for folder in self.claims if is_at(path, folder)), None):
            return files.shown(f"claim {self.claims[folder]}:{path.removeprefix(folder)}")
        is_volume = any(is_at(path, volume) for volume in volumes)
        if not is_volume and (is_of_the_machine(path) or is_at(path, KUBELET)):
            return None
        return files.shown(f"{self.place.name}:{path}")

    def view(self, processes: list[Process], declared: list[Json]) -> Json:
        """A ContainerView. `declared` is what Docker says of the mounts, whose paths the survey has for them too."""
        first = processes[0]
        volumes = [one["Source"] for one in declared if one["Type"] == "volume"]
        preferred = [*self.claims, *sorted((one["Source"] for one in declared if one["Source"]), key=len, reverse=True)]
        paths = mounts.of_container(first, preferred, self.own_mounts)
        sources = {mount.point: self.source(path, volumes) for mount, path in paths.items()}
        listed = [{"point": files.shown(point), "source": sources[point]} for point in sorted(sources)]
        view: Json = {"mounts": listed, "covered": [], "named": [], "open": [], "written": []}
        if not (points := {point for point in sources if sources[point]}):
            return view
        earlier = self.place.request.get("earlierMounts", [])
        left = {one["point"] for one in earlier} - {one["point"] for one in earlier if one in listed}
        opened = (path for process in processes for path in process.descriptors.values())
        found = {
            "covered": filter(None, (self.source(folder, volumes) for folder in covered(paths))),
            "open": (path for path in opened if any(is_at(path, point) for point in points)),
            "written": (path for point in left for path in written_in(first, point)),
        }
        configured, finder = Configuration(self.place, first), Paths(first, points | left)
        settings = [f"{name}={value}" for name, value in configured.variables.items()]
        settings += [text for mount in paths for text in texts_in(first, mount)]
        view |= {"named": sorted(set(finder.named(configured.arguments))), "settings": finder.by_setting(settings)}
        return view | {key: sorted(set(map(files.shown, own))) for key, own in found.items()}


def processes_by_mounts(place: Place) -> list[list[Process]]:
    """The processes of each mount namespace but the machine's, the oldest first."""
    started = []
    for process in place.processes.values():
        with contextlib.suppress(OSError):
            if process.program and not process.shares("mnt"):
                started.append((start_of(process), process.pid, process.link("ns/mnt")))
    found = defaultdict(list)
    for _, pid, space in sorted(started):
        found[space].append(place.processes[pid])
    return list(found.values())


def is_one_off(container: Json) -> bool:
    labels = container["Config"].get("Labels") or {}
    return bool(container["HostConfig"].get("AutoRemove") or labels.get("com.docker.compose.oneoff") == "True")


def read(place: Place) -> None:
    """The reader of Kubernetes lists the containers of pods, since only the API knows which of them are jobs."""
    for one in (one for one in place.containers if not is_one_off(one)):
        image = f"{one['Config']['Image']}@{one['Image']}"
        place.add_container(f"{place.name}/{one['Name']}", place.name, one["Name"], one["Name"], image)
    reader, views = Reader(place), place.survey.setdefault("views", {})
    for processes in processes_by_mounts(place):
        # A container may end at any time.
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            if container := place.container_of(processes[0]):
                views[f"{place.name}/{container['Name']}"] = reader.view(processes, container["Mounts"])
            elif (pod := OF_A_POD.search(processes[0].read("mountinfo"))) and f"{pod[1]}/{pod[2]}" not in views:
                views[f"{pod[1]}/{pod[2]}"] = reader.view(processes, [])
