"""Breaks the file system of a folder. It runs as root in a machine.

disk.py move FOLDER DISK   has the folder lie on an empty file system, from the next boot on
disk.py fill FOLDER FILE   makes a file below the folder that takes all the room that is left
disk.py read-only FOLDER   makes the folder read-only, also for the containers that have it or a part of it
disk.py try FOLDER         prints why no file can be made in the folder, or nothing
"""

import ctypes
import errno
import os
import re
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

# sys/mount.h; statvfs(3) has the same numbers for the flags that a remount must repeat.
READ_ONLY, REMOUNT, BIND, RECURSIVE = 1, 32, 0x1000, 0x4000
KEPT = os.ST_NOSUID | os.ST_NODEV | os.ST_NOEXEC

UNIT = """\
[Unit]
Description={folder} on a small disk
DefaultDependencies=no
After=local-fs.target
Before=sysinit.target systemd-tmpfiles-setup.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh -c '[ -d {disk}/files ] || {{ cp -a {folder}/. {disk}/new && mv {disk}/new {disk}/files; }}'
ExecStart=/bin/mount --bind {disk}/files {folder}
"""

libc = ctypes.CDLL(None, use_errno=True)


class Mount(NamedTuple):
    """One line of mountinfo (proc(5))."""

    device: str
    root: Path  # what is mounted, from the root of its file system
    place: Path


def check(result: int, what: object) -> None:
    if result != 0:
        code = ctypes.get_errno()
        raise OSError(code, os.strerror(code), str(what))


def move(folder: Path, disk: Path) -> None:
    unit = Path(f"/etc/systemd/system/{disk.name}.service")
    unit.write_text(UNIT.format(folder=folder, disk=disk))
    wanted = unit.parent / "sysinit.target.wants"
    wanted.mkdir(exist_ok=True)
    (wanted / unit.name).symlink_to(unit)


def fill(folder: Path, file: Path) -> None:
    """What is new gets the owner of the folder that it is in, as if the program that lives there had written it."""
    missing = [path for path in reversed(file.parents) if not path.exists()]
    above = (missing[0] if missing else file).parent.stat()
    if above.st_dev != folder.stat().st_dev:
        sys.exit(f"{file} is not on the file system of {folder}")
    for path in missing:
        path.mkdir()
    descriptor = os.open(file, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o644)
    for path in [*missing, file]:
        os.chown(path, above.st_uid, above.st_gid)
    # Room that is only reserved is not written, so a virtual disk does not grow on its host.
    size, step = 0, 1 << 30
    while step >= 1024:
        try:
            os.posix_fallocate(descriptor, size, step)
            size += step
        except OSError as error:
            if error.errno != errno.ENOSPC:
                raise
            step //= 2


def mounts(process: Path) -> list[Mount]:
    def plain(field: str) -> Path:
        return Path(re.sub(r"\\([0-7]{3})", lambda escape: chr(int(escape[1], 8)), field))

    lines = [line.split() for line in (process / "mountinfo").read_text().splitlines()]
    return [Mount(fields[2], plain(fields[3]), plain(fields[4])) for fields in lines]


def cover(place: Path) -> None:
    """Mounts a place read-only over itself: the mount that is there cannot change while it has writers."""
    flags = os.statvfs(place).f_flag
    if not flags & os.ST_RDONLY:
        check(libc.mount(bytes(place), bytes(place), None, ctypes.c_ulong(BIND | RECURSIVE), None), place)
        again = BIND | REMOUNT | READ_ONLY | flags & KEPT
        check(libc.mount(None, bytes(place), None, ctypes.c_ulong(again), None), place)


def make_read_only(folder: Path) -> None:
    holding = [mount for mount in mounts(Path("/proc/self")) if folder.is_relative_to(mount.place)]
    own = max(reversed(holding), key=lambda mount: len(mount.place.parts))
    root = own.root / folder.relative_to(own.place)
    # Each mount namespace, as an open file, with the places at which it sees the folder or a part of it.
    views: dict[int, tuple[int, list[Path]]] = {}
    for process in Path("/proc").glob("[0-9]*"):
        try:
            namespace, seen = os.open(process / "ns/mnt", os.O_RDONLY), mounts(process)
        except OSError:
            continue
        places = [
            mount.place if mount.root.is_relative_to(root) else mount.place / root.relative_to(mount.root)
            for mount in seen
            if mount.device == own.device and (mount.root.is_relative_to(root) or root.is_relative_to(mount.root))
        ]
        if views.setdefault(os.fstat(namespace).st_ino, (namespace, places))[0] != namespace:
            os.close(namespace)
    # A new mount spreads to other namespaces before it is read-only, so each is covered by itself.
    for namespace, places in views.values():
        check(libc.setns(namespace, 0), "setns")
        for place in filter(Path.exists, places):
            cover(place)


def attempt(folder: Path) -> None:
    try:
        tempfile.TemporaryFile(dir=folder).close()
    except OSError as error:
        print(error.strerror)


def main() -> None:
    verb, folder = sys.argv[1], Path(sys.argv[2]).resolve(strict=True)
    match [verb, *sys.argv[3:]]:
        case ["move", disk]:
            move(folder, Path(disk))
        case ["fill", file]:
            fill(folder, folder / file)
        case ["read-only"]:
            make_read_only(folder)
        case ["try"]:
            attempt(folder)
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    try:
        main()
    except OSError as error:
        sys.exit(str(error))
