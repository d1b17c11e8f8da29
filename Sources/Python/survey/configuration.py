"""How a server was started. Its process may no longer show that, since entry points of images drop variables."""

import contextlib
import glob
import json
import re
from collections.abc import Iterator

from place import Place
from processes import Process

PODS = "/var/lib/kubelet/pods"
# Where containerd keeps each container's settings, for Kubernetes, k3s and Docker.
BUNDLES = ("/run/containerd/*.task/*/*", "/run/*/containerd/*.task/*/*")


class Configuration:
    """The arguments and variables of a process, and those that its container was configured with."""

    def __init__(self, place: Place, process: Process) -> None:
        self.process = process
        self.arguments = process.read("cmdline").split("\0")
        pairs = process.read("environ").split("\0")
        for arguments, variables in self.of_container(place):
            self.arguments += arguments
            pairs += variables
        self.variables = {name: value for name, _, value in (pair.partition("=") for pair in pairs) if value}

    def of_container(self, place: Place) -> Iterator[tuple[list[str], list[str]]]:
        if self.process.shares("mnt"):
            return
        if container := place.container_of(self.process):
            yield container.get("Args") or [], container["Config"].get("Env") or []
            return
        for bundle in (bundle for pattern in BUNDLES for bundle in glob.glob(pattern)):
            with contextlib.suppress(OSError, ValueError), open(f"{bundle}/init.pid") as pid:
                if self.process.shares("mnt", int(pid.read())):
                    with open(f"{bundle}/config.json") as file:
                        started = json.load(file)["process"]
                    yield started.get("args", []), started.get("env", [])

    def text(self, path: str) -> str:
        """A file as the server sees it, or nothing."""
        with contextlib.suppress(OSError):
            return self.process.read(f"root{path}" if path.startswith("/") else f"cwd/{path}")
        return ""

    def values(self, pattern: str) -> list[str]:
        """The values of the variables whose names match. Images also take each from the file in NAME_FILE."""
        found = []
        for name, value in sorted(self.variables.items()):
            if re.fullmatch(pattern, name):
                found.append(value)
            elif re.fullmatch(f"({pattern})_FILE", name):
                found.append(self.text(value).strip())
        return list(dict.fromkeys(filter(None, found)))

    def secrets_of_pod(self) -> Iterator[str]:
        """The values of the Secrets that its pod has as volumes, even if only another container mounts them."""
        for uid in set(re.findall(r"/pods/([0-9a-f-]{36})/", self.process.read("mountinfo"))):
            for path in glob.glob(f"{PODS}/{uid}/volumes/kubernetes.io~secret/*/*"):
                with contextlib.suppress(OSError, ValueError), open(path) as file:
                    yield file.read().strip()

    def option(self, name: str) -> str:
        """The value of `--NAME`, or nothing."""
        found = re.search(f"(?:^|\0)--?{name}[=\0]([^\0]*)", "\0".join(self.arguments))
        return found[1] if found else ""
