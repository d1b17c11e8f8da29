"""Searches a machine's text files and its journal, and the objects of Kubernetes, for the lab's own secrets.

The secrets come with the request and reach `grep` through a pipe, so no file and no argument list gets them.
"""

import base64
import json
import os
import subprocess
import time
from collections import defaultdict
from collections.abc import Iterator

import cluster_api
import kubernetes
import manifests
from place import KUBERNETES, POD_SUFFIX, Json, Place, TimedOut

# These hold the kernel's files, what a boot empties, and Debian's programs.
NOT_SEARCHED = {"proc", "sys", "dev", "run", "usr", "bin", "sbin", "lib", "lib64"}
ALSO_SEARCHED = ("/dev/shm", "/usr/local")
# The kubelet fills these from objects, which are searched themselves.
MOUNTS = ("kubernetes.io~secret", "kubernetes.io~projected", "kubernetes.io~configmap")


def spellings(value: str) -> Iterator[bytes]:
    """A secret as it is and in Base64. Of a private key, one line is enough; its first lines are those of any key."""
    lines = value.splitlines()
    yield lines[len(lines) * 3 // 5].encode()
    encoded = base64.b64encode(value.encode())
    # The last characters depend on what follows the secret.
    yield encoded[: len(value.encode()) // 3 * 4]


class Search:
    def __init__(self, place: Place) -> None:
        self.place = place
        self.names: dict[bytes, set[str]] = defaultdict(set)
        for name, value in place.request["secrets"].items():
            for spelling in filter(lambda one: len(one) >= 8, spellings(value)):
                self.names[spelling].add(name)

    def report(self, where: str, spelling: bytes) -> None:
        known = self.place.survey.setdefault("secretPlaces", {})
        known[where] = sorted(self.names[spelling].union(known.get(where, [])))

    def text(self, where: str, text: bytes) -> None:
        for spelling in filter(text.__contains__, self.names):
            self.report(where, spelling)

    def files(self) -> None:
        tops = [entry.path for entry in os.scandir("/") if entry.name not in NOT_SEARCHED and not entry.is_symlink()]
        options = ["-rIoHZFs", "--devices=skip", "--file=-", *(f"--exclude-dir={name}" for name in MOUNTS)]
        try:
            found = subprocess.run(
                ["grep", *options, "--", *tops, *ALSO_SEARCHED],
                input=b"\n".join(self.names),
                stdout=subprocess.PIPE,
                env=os.environ | {"LC_ALL": "C"},
                timeout=self.place.deadline - time.monotonic(),
            )
        except subprocess.TimeoutExpired:
            raise TimedOut from None
        for path, _, spelling in (line.rpartition(b"\0") for line in set(found.stdout.splitlines())):
            self.report(f"{self.place.name}: file {path.decode(errors='replace')}", spelling)

    def journal(self) -> None:
        if os.path.isdir("/run/systemd/journal"):
            self.text(f"{self.place.name}: journal", b"".join(self.place.lines(["journalctl", "--all", "-qo", "cat"])))

    def objects(self, kubectl: list[str]) -> None:
        with cluster_api.connected(kubectl) as api:
            for kind, url in list(kubernetes.stored_kinds(api, self.place)):
                for one in api.get(url)["items"] or []:
                    self.text(f"{KUBERNETES}: {kind} {POD_SUFFIX.sub('', manifests.name_of(one))}", contents(kind, one))


def contents(kind: str, one: Json) -> bytes:
    encoded = (one.get("data") or {}) if kind == "Secret" else one.get("binaryData") or {}
    decoded = b"\n".join(base64.b64decode(value or "") for value in encoded.values())
    # JSON would hide a secret that has a quote or a backslash.
    return json.dumps(one, ensure_ascii=False).replace('\\"', '"').replace("\\\\", "\\").encode() + decoded


def read_machine(place: Place) -> None:
    if (search := Search(place)).names:
        search.files()
        search.journal()


def read_cluster(place: Place) -> None:
    if (search := Search(place)).names and (kubectl := cluster_api.find_kubectl()):
        search.objects(kubectl)
