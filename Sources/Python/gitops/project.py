"""What drillctl has read from the manifest, and what one command leaves for the next."""

import hashlib
import json
import re
import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

from .kube import Failure, Object

LAB = Path.home() / "lab"
STATE = Path.home() / ".cache/gitops"
ARGO = "argoproj.io/v1alpha1"


def run(*command: str | Path, **options: Any) -> str:
    """The output of a command that must succeed."""
    result = subprocess.run(command, capture_output=True, text=True, **options)
    if result.returncode:
        raise Failure(f"{command[0]}: {' '.join(result.stderr.split())[:600]}")
    return str(result.stdout.strip())


def digest(value: Any) -> str:
    return hashlib.sha256(json.dumps(value, sort_keys=True, default=str).encode()).hexdigest()


def recall(name: str) -> Object:
    file = STATE / f"{name}.json"
    return dict(json.loads(file.read_text())) if file.exists() else {}


@contextmanager
def remembered(name: str) -> Iterator[Object]:
    """A mapping that outlasts this command, which the next save may end at any moment."""
    values = recall(name)
    try:
        yield values
    finally:
        STATE.mkdir(parents=True, exist_ok=True)
        (STATE / f"{name}.new").write_text(json.dumps(values))
        (STATE / f"{name}.new").replace(STATE / f"{name}.json")


def if_changed(name: str, inputs: Any, step: Callable[[], None]) -> None:
    with remembered("steps") as done:
        # A step that fails halfway must run again, also if its inputs go back to what they were.
        if done.pop(name, None) != digest(inputs):
            step()
        done[name] = digest(inputs)


@dataclass(frozen=True)
class Remote:
    """The parts of a Git URL. The path is the same for all spellings of one repository."""

    scheme: str
    user: str
    host: str
    port: int | None
    path: str

    @staticmethod
    def parse(url: Any) -> "Remote | None":
        server = r"(?:(?P<user>[\w.-]+)(?::[^@/]*)?@)?(?P<host>[\w.-]+)"
        path = r"/*(?P<path>[\w./~-]+?)(?:\.git)?/*"
        for form in (rf"(?P<scheme>https?|ssh)://{server}(?::(?P<port>\d+))?/{path}", rf"{server}:(?!//){path}"):
            if match := re.fullmatch(form, str(url).lower()):
                parts = match.groupdict()
                port = int(parts["port"]) if parts.get("port") else None
                return Remote(parts.get("scheme", "ssh"), parts["user"] or "git", parts["host"], port, parts["path"])
        return None

    @property
    def identity(self) -> str:
        return f"{self.host}/{self.path}"


@dataclass(frozen=True)
class Repository:
    url: str
    remote: Remote
    folder: Path
    default_branch: str = "main"
    tags: list[str] = field(default_factory=list, repr=False)

    def reference(self, revision: str) -> str | None:
        """The branch or the tag that a `targetRevision` follows. A range of versions follows none."""
        if any(sign in revision for sign in "*^~<> {"):
            return None
        if revision.startswith("refs/"):
            return revision
        # A shallow clone has no tags.
        if revision in self.tags or not self.tags and re.fullmatch(r"v?\d+\.\d+\.\d+", revision):
            return f"refs/tags/{revision}"
        return f"refs/heads/{self.default_branch if revision == 'HEAD' else revision}"


class Project:
    """The manifest's key `gitops` with stand-ins.yml, as GitOpsSettings.swift encodes them."""

    def __init__(self, settings: Object) -> None:
        self.addresses: dict[str, str] = settings["addresses"]
        settings = json.loads(self.in_lab(json.dumps(settings)))
        self.namespace: str = settings["namespace"]
        self.roots: list[str] = settings["roots"]
        self.root_names: dict[str, str] = settings["rootNames"]
        self.skip: dict[str, str] = settings["skip"]
        self.authorities: list[str] = settings["authorities"]
        self.vault_service: str = settings["vaultService"]
        #: The OpenTofu roots, and the folders of Vault's policies.
        self.applied: list[str] = settings["applied"]
        self.nodes: list[str] = settings["nodes"]
        #: The node with PostgreSQL, and its address.
        self.postgres_node: str = settings["postgresNode"]
        self.postgres_address = f"10.77.0.{self.nodes.index(self.postgres_node) + 1}"
        self.has_postgres = "postgresHosts" in settings
        self.postgres_hosts: list[str] = settings.get("postgresHosts", [])
        #: The images that drillctl has built or was given, as OwnImage.swift encodes them.
        self.images: list[Object] = settings.get("images", [])
        self.stand_ins: Object = settings["standIns"]
        self.uses_vault: bool = settings["usesVault"]
        self.repositories = []
        for url, place in sorted(settings["repositories"].items()):
            if not (remote := Remote.parse(url)):
                raise Failure(f"gitops.repositories: {url} is not the URL of a Git repository")
            names = settings["references"][url]
            self.repositories.append(Repository(url, remote, LAB / place, names["defaultBranch"], names["tags"]))

    def in_lab(self, text: str) -> str:
        """A text with the lab's addresses in place of production's, as the lab's copy of each file has them."""
        return re.sub(r"[0-9]+(?:\.[0-9]+)+", lambda match: self.addresses.get(match[0], match[0]), text)

    def name_of(self, root: str) -> str:
        """The name of the Application that the lab makes for a root which is a folder."""
        return self.root_names.get(root) or re.sub(r"[^a-z0-9]+", "-", f"root-{root}".lower())[:53].strip("-")

    def skips(self, item: Object) -> bool:
        name = item["metadata"]["name"]
        return item["kind"] == "Application" and any(fnmatchcase(name, pattern) for pattern in self.skip)

    def repository(self, url: Any) -> Repository | None:
        remote = Remote.parse(url)
        return next((own for own in self.repositories if remote and own.remote.identity == remote.identity), None)
