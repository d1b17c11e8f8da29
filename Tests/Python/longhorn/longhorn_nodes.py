"""Three nodes with replica folders and objects as Longhorn 1.10.1 writes them, and the example's runbook to follow."""

import json
import os
import re
import shutil
import sys
import textwrap
from pathlib import Path

from Tests.Support.isolation import Isolation

EXAMPLE = Path(__file__).parents[3] / "Examples/k3s-longhorn/drills/k3s-longhorn"
VOLUME = "pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4"
SUFFIXES = {"pi1": "25a77720", "pi2": "a593591d", "pi3": "6406c064"}
SIZE, BLOCK = 64 << 20, 4096
#: Each image with the byte that fills each of its blocks. Block 2 is overwritten with zeros, and block 3 by the head.
IMAGES = {
    "volume-snap-base.img": {1: 1, 2: 1, 3: 1},
    "volume-snap-bd3aea95-3398-4815-8856-c2b90ab7b2d0.img": {2: 0, 4: 2},
    "volume-snap-before-the-fault.img": {5: 3},
    "volume-head-003.img": {3: 4, 9000: 4},
}
PROGRAMS = {
    "kubectl": f'exec {sys.executable} {Path(__file__).with_name("kubectl.py")} "$@"',
    # Each node has a disk with a path of its own, so all can be one machine.
    "ssh": '[ "$1" != -n ] || { shift; exec </dev/null; }\nexport NODE=$1; shift; exec sh -c "$*"',
    "sudo": 'exec "$@"',
    "sleep": ":",
    # An engine runs for as long as its Orphan object exists.
    "pgrep": """jq -e --arg volume "${2##* }" 'any(.[].spec; .nodeID == env.NODE
        and .orphanType == "engine-instance" and (.parameters.InstanceName | startswith($volume)))' "$OBJECTS" """,
    # Each node has a replica, which ends at the first signal.
    "pkill": '[ ! -e "$OBJECTS.$NODE" ] && echo "$3" >"$OBJECTS.$NODE"',
}


def write_block(image: Path, number: int, byte: int) -> None:
    with image.open("r+b") as file:
        file.seek(number * BLOCK)
        file.write(bytes([byte]) * BLOCK)


def make_replica(folder: Path, images: dict[str, dict[int, int]] = IMAGES, **volume: object) -> Path:
    folder.mkdir(parents=True)
    parents = ["", *images]
    for number, (name, blocks) in enumerate(images.items()):
        (folder / name).touch()
        os.truncate(folder / name, SIZE)
        for block, byte in blocks.items():
            write_block(folder / name, block, byte)
        is_own = "bd3aea95" in name
        # A snapshot keeps the name that it had as the head.
        meta = {"Name": f"volume-head-00{number}.img", "Parent": parents[number], "Removed": is_own}
        meta |= {"UserCreated": "snap" in name and not is_own, "Created": "2026-12-26T13:03:09Z", "Labels": None}
        (folder / f"{name}.meta").write_text(json.dumps(meta))
    meta = {"Size": SIZE, "Head": parents[-1], "Dirty": True, "Rebuilding": False, "Error": "", "Parent": parents[-2]}
    (folder / "volume.meta").write_text(json.dumps(meta | {"SectorSize": 512, "BackingFilePath": ""} | volume))
    return folder


def item(kind: str, name: str, labels: dict[str, str] | None = None, **parts: object) -> dict:
    metadata = {"namespace": "longhorn-system", "name": name, "labels": labels or {}, "uid": "old"}
    return {"apiVersion": "longhorn.io/v1beta2", "kind": kind, "metadata": metadata, **parts}


class Cluster:
    """The operator's folder, and all that his commands reach."""

    def __init__(self, isolation: Isolation) -> None:
        self.isolation = isolation
        self.root = root = isolation.folder
        isolation.variables |= {"PATH": f"{root}/bin:/usr/bin", "OBJECTS": f"{root}/objects"}
        shutil.copytree(EXAMPLE / "scripts", root / "scripts")
        (root / "bin").mkdir()
        for name, script in PROGRAMS.items():
            (root / "bin" / name).write_text(f"#!/bin/sh\n{script}\n")
            (root / "bin" / name).chmod(0o755)
        self.folders = {node: make_replica(self.folder(node, suffix)) for node, suffix in SUFFIXES.items()}
        spec = {"size": str(SIZE), "numberOfReplicas": 3, "nodeID": "pi1", "fromBackup": "s3://last-year"}
        self.save(
            [
                item("PersistentVolumeClaim", "data-vault-0", spec={"volumeName": VOLUME}),
                item("Setting", "default-engine-image", value="longhornio/longhorn-engine:v1.10.1"),
                item("Volume", VOLUME, spec=spec, status={"state": "attached"}),
                *map(self.node, SUFFIXES),
                *map(self.replica, SUFFIXES),
            ]
        )

    def folder(self, node: str, suffix: str) -> Path:
        return self.root / node / "replicas" / f"{VOLUME}-{suffix}"

    def node(self, name: str) -> dict:
        path = f"{self.root / name}/"
        status = {"diskStatus": {"default": {"diskPath": path, "diskUUID": f"disk-of-{name}"}}}
        return item("Node", name, spec={"disks": {"default": {"path": path}}}, status=status)

    def replica(self, node: str) -> dict:
        spec = {"volumeName": VOLUME, "nodeID": node, "diskPath": f"{self.root / node}/", "desireState": "running"}
        spec |= {"dataDirectoryName": self.folders[node].name, "failedAt": "", "healthyAt": "2026-12-26T13:05:11Z"}
        replica = item("Replica", f"{VOLUME}-r-{node}", {"longhornvolume": VOLUME}, spec=spec)
        replica["metadata"]["ownerReferences"] = [{"kind": "Volume", "name": VOLUME, "uid": "old"}]
        return replica

    def objects(self, *kinds: str) -> list[dict]:
        return [one for one in json.loads((self.root / "objects").read_text()) if not kinds or one["kind"] in kinds]

    def save(self, objects: list[dict]) -> None:
        (self.root / "objects").write_text(json.dumps(objects))

    def lose_objects(self) -> None:
        """Dumps the volume's objects, and deletes them."""
        dump = self.objects("Volume", "Replica")
        (self.root / "longhorn-objects.json").write_text(json.dumps({"items": dump}))
        self.save([one for one in self.objects() if one not in dump])

    def run(self, script: str) -> None:
        done = self.isolation.call(script)
        sys.stdout.write(done.stdout)
        sys.stderr.write(done.stderr)
        done.check_returncode()

    def follow(self, *titles: str) -> None:
        """Runs each step of these sections in a new shell."""
        for title in titles:
            section = (EXAMPLE / "CLUSTER_RECOVERY.md").read_text().split(f"\n## {title}\n")[1].split("\n## ")[0]
            for block in re.findall(r"(?s)```sh\n(.*?) *```", section):
                self.run(textwrap.dedent(block))
