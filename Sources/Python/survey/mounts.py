"""Finds out where each mount of a container is stored. The kernel is asked, so no runtime's settings are read."""

import contextlib
import filecmp
import os
import re
from collections.abc import Iterable
from pathlib import PurePath
from typing import NamedTuple

from processes import Process, inode

# What the kernel provides, and the mounts of other pods that a storage driver has.
NO_STORAGE = re.compile(r"^/(proc|sys|dev)(/|$)|^/$|/volumes/kubernetes\.io~|/volume-subpaths/|/kubelet/plugins/")
DELETED = "//deleted"


class Mount(NamedTuple):
    device: str
    # The mounted path within its file system. NFS has that only in `origin`.
    root: str
    point: str
    origin: str
    is_read_only: bool


def table_of(process: Process) -> list[Mount]:
    found = []
    for line in process.read("mountinfo").splitlines():
        words = [re.sub(r"\\(\d{3})", lambda code: chr(int(code[1], 8)), word) for word in line.split(" ")]
        found.append(Mount(words[2], words[3], words[4], words[-2], words[5].startswith("ro")))
    return found


def is_at(path: str, folder: str) -> bool:
    return f"{path}/".startswith(f"{folder.rstrip('/')}/")


def is_same(mount: Mount, inside: str, path: str) -> bool:
    with contextlib.suppress(OSError):
        # A container keeps a single file that has been replaced, which does no harm if the new one is equal.
        if mount.root.endswith(DELETED):
            return filecmp.cmp(inside, path, shallow=False)
        return inode(os.stat(inside)) == inode(os.stat(path))
    return False


def stored_at(process: Process, mount: Mount, folders: Iterable[str]) -> str | None:
    """The machine's path for a mount, below the first of these folders that has it."""
    inside = f"/proc/{process.pid}/root{mount.point}"
    names = PurePath(mount.origin.partition(":")[2] if mount.root == "/" else mount.root.removesuffix(DELETED)).parts
    ends = [names[start:] for start in range(len(names), 0, -1)] or [()]
    paths = (os.path.join(folder, *end) for folder in folders for end in ends)
    return next((path for path in paths if is_same(mount, inside, path)), None)


def of_container(process: Process, preferred: list[str], own: list[Mount]) -> dict[Mount, str | None]:
    """Its mounts with their paths on the machine, whose own mounts are `own`. A file may have several such paths."""
    found = {}
    for mount in {one.point: one for one in table_of(process) if not NO_STORAGE.search(one.point)}.values():
        same_disk = [one.point for one in own if one.device == mount.device]
        found[mount] = stored_at(process, mount, preferred + same_disk)
    # Who mounts the whole machine also gets each of its disks.
    machines = [mount.point for mount, path in found.items() if path == "/"]
    return {mount: path for mount, path in found.items() if not any(is_at(mount.point, top) for top in machines)}
