"""Freezes the files of a machine that is off into a checkpoint, and makes a machine's files of them again.

    archive.py freeze DISK CHECKPOINT NAME [ORIGIN]
    archive.py restore DISK CHECKPOINT NAME [--copy]

A checkpoint holds only plain files of the user: `NAME.tar`, and the large programs of container images in `large/`,
which `NAME.json` lists. If the machine was restored from ORIGIN, the new checkpoint shares them with that one.

A link to such a file costs neither time nor memory. But it stays the user's, whose id does not exist in a machine: that
can run and delete it, but not change it, even through an overlay. So a restore copies the files that a container may
change, and links the others. With --copy, it copies all.

Holes stay holes, and written zeros stay written. Both read the same, but a program may ask which is which: in a
Longhorn replica, a hole means "read the older snapshot".

It must be started as machine.py is.
"""

import contextlib
import errno
import hashlib
import json
import os
import re
import shutil
import stat
import subprocess
import sys
from collections.abc import Iterator
from typing import BinaryIO, NotRequired, TypedDict

LARGE = 1 << 20
#: The folders of a disk that have the machine's files.
PARTS = ("upper", "plain")
#: Where container runtimes keep images, and k3s its own programs. These files never change.
IMAGES = re.compile(r"plain/var/lib/(containerd|docker/overlay2|rancher/k3s/(data|agent/containerd))/")
LIBRARY = re.compile(r"\.so(\.\d+)*$")
#: A layer of an image or a container, and a file's path in it.
IN_LAYER = re.compile(r"(.*?/(?:overlay2/[^/]+/diff|snapshots/\d+/fs))/(.+)")
SYSTEM_LIBRARY = re.compile(r"(usr/)?lib(64|/\w+-linux-\w+)?/[^/]+" + LIBRARY.pattern)
#: The commands with which an entrypoint changes a program's owner or rights.
CHANGING_COMMANDS = {"chgrp", "chmod", "chown", "setcap", "setfacl"}
#: The user and group of the machine's root, as they are seen here.
ROOT = [1, 1]
TAR = ["tar", "--numeric-owner", "--xattrs", "--xattrs-include=*", "--blocking-factor=512"]


class Large(TypedDict):
    """A file that is kept out of the archive."""

    path: str
    stored: str
    mode: int
    owner: list[int]
    inode: NotRequired[int]  # the same for all names of one file


class Padded(TypedDict):
    """A file that is longer in the archive than it really is."""

    path: str
    size: int
    modified: int


def as_machine_root(disk: str, command: list[str]) -> list[str]:
    return [sys.executable, "-IS", os.path.join(os.path.dirname(__file__), "machine.py"), "as-root", disk, *command]


def create(name: str, folder: int) -> BinaryIO:
    """Opens a new file, and never a link that the sandbox left under its name."""
    return open(os.open(name, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600, dir_fd=folder), "wb")


def regular_files(disk: str) -> Iterator[tuple[str, os.stat_result]]:
    for folder, _, names in (entry for part in PARTS for entry in os.walk(f"{disk}/{part}")):
        for name in names:
            status = os.lstat(f"{folder}/{name}")
            if stat.S_ISREG(status.st_mode):
                yield os.path.relpath(f"{folder}/{name}", disk), status


def can_be_shared(path: str, mode: int) -> bool:
    """Whether the file is a constant part of an image, which every user may read."""
    is_program = mode & stat.S_IXOTH or LIBRARY.search(path)
    is_constant = is_program or not mode & stat.S_IWUSR
    is_public = mode & 0o7026 == stat.S_IROTH
    return bool(IMAGES.match(path) and is_constant and is_public)


def is_minimal_image(layer: str, large: list[str]) -> bool:
    """Whether a layer is a whole system without a command that changes programs. Its `large` files are not there yet.

    Any other layer may get such a command from the layers below it, which only the runtime's database lists.
    """
    if not all(os.path.lexists(f"{layer}/{path}") for path in ("bin/sh", "etc/passwd")):
        return False
    if CHANGING_COMMANDS.intersection(map(os.path.basename, large)):
        return False
    return all(CHANGING_COMMANDS.isdisjoint(names) for _, _, names in os.walk(layer))


def changeable(disk: str, large: list[Large]) -> Iterator[str]:
    """Yields the paths of the files that need their owner, because a container may change them."""
    layers: dict[str, list[Large]] = {}
    for file in large:
        if (found := IN_LAYER.match(file["path"])) and not SYSTEM_LIBRARY.match(found[2]):
            layers.setdefault(found[1], []).append(file)
    for layer, files in layers.items():
        is_minimal = is_minimal_image(f"{disk}/{layer}", [file["path"] for file in files])
        yield from (file["path"] for file in files if not is_minimal or file["owner"] != ROOT)


def has_holes(path: str) -> bool:
    with open(path, "rb") as file:
        return file.seek(0, os.SEEK_HOLE) < file.seek(0, os.SEEK_END)


def hides_holes(path: str, status: os.stat_result) -> bool:
    """Whether tar would miss a file's holes: it looks only in files that take less space than they are long."""
    return status.st_blocks * 512 >= status.st_size > 0 and has_holes(path)


def store(path: str, mode: int, pool: int, origin: str | None = None) -> str:
    """Copies a file into the pool, once for all machines that have it, and returns its name there."""
    with open(path, "rb") as source:
        digest = hashlib.sha256()
        while chunk := source.read(LARGE):
            digest.update(chunk)
        name = f"{digest.hexdigest()}-{mode:o}"
        earlier = f"{origin}/large/{name}"
        try:
            if origin and os.path.exists(earlier) and link(earlier, name, pool):
                return name
            with create(name, pool) as copy:
                source.seek(0)
                shutil.copyfileobj(source, copy, LARGE)
                os.fchmod(copy.fileno(), mode)
        except FileExistsError:
            pass
    return name


def index_of(checkpoint: str, name: str) -> tuple[list[Large], list[Padded]]:
    with open(f"{checkpoint}/{name}.json", "rb") as listing:
        index = json.load(listing)
    return [file for file in index if "stored" in file], [file for file in index if "size" in file]


def link(source: str, target: str, folder: int | None = None) -> bool:
    try:
        os.link(source, target, dst_dir_fd=folder, follow_symlinks=False)
    except OSError as error:
        if error.errno not in (errno.EXDEV, errno.EMLINK):
            raise
        return False
    return True


def store_again(path: str, earlier: Large, pool: int) -> None:
    """Adds a file that is still the link which a restore has made."""
    with contextlib.suppress(FileExistsError):
        if not link(path, earlier["stored"], pool):
            store(path, earlier["mode"], pool)


def freeze(disk: str, checkpoint: str, name: str, origin: str | None = None) -> None:
    folder = os.open(checkpoint, os.O_DIRECTORY)
    os.makedirs(f"{checkpoint}/large", 0o700, exist_ok=True)
    pool = os.open("large", os.O_DIRECTORY | os.O_NOFOLLOW, dir_fd=folder)
    index: list[Large | Padded] = []
    linked: dict[tuple[int, int], Large] = {}
    for large in index_of(origin, name)[0] if origin else []:
        status = os.lstat(f"{origin}/large/{large['stored']}")
        linked[status.st_dev, status.st_ino] = large
    for path, status in regular_files(disk):
        file, mode = f"{disk}/{path}", stat.S_IMODE(status.st_mode)
        if earlier := linked.get((status.st_dev, status.st_ino)):
            store_again(file, earlier, pool)
            index.append(Large(path=path, stored=earlier["stored"], mode=mode, owner=earlier["owner"]))
            os.unlink(file)
        elif hides_holes(file, status):
            index.append(Padded(path=path, size=status.st_size, modified=status.st_mtime_ns))
            os.truncate(file, status.st_blocks * 512 + LARGE)
        elif status.st_size >= LARGE and can_be_shared(path, mode) and not (os.listxattr(file) or has_holes(file)):
            stored, owner = store(file, mode, pool, origin), [status.st_uid, status.st_gid]
            index.append(Large(path=path, stored=stored, mode=mode, owner=owner, inode=status.st_ino))
            os.unlink(file)
    with create(f"{name}.json", folder) as listing:
        listing.write(json.dumps(index).encode())
    with create(f"{name}.tar", folder) as archive:
        command = [*TAR, "--create", "--sparse", "--warning=no-file-ignored", *PARTS]
        subprocess.run(as_machine_root(disk, command), stdout=archive, check=True)


def restore(disk: str, checkpoint: str, name: str, copy: bool) -> None:
    with open(f"{checkpoint}/{name}.tar", "rb") as archive:
        command = [*TAR, "--extract", "--same-owner", "--same-permissions"]
        subprocess.run(as_machine_root(disk, command), stdin=archive, check=True)
    large, padded = index_of(checkpoint, name)
    for one in padded:
        os.truncate(f"{disk}/{one['path']}", one["size"])
        os.utime(f"{disk}/{one['path']}", ns=(one["modified"], one["modified"]))
    needs_owner = set(changeable(disk, large))
    copies: dict[int | str, str] = {}
    for file in large:
        source, target = f"{checkpoint}/large/{file['stored']}", f"{disk}/{file['path']}"
        if not copy and file["path"] not in needs_owner and link(source, target):
            continue
        # BusyBox is one file with hundreds of names.
        first = copies.setdefault(file.get("inode", target), target)
        if first == target or not link(first, target):
            shutil.copy2(source, target)
            os.chown(target, *file["owner"])
            os.chmod(target, file["mode"])


def main() -> None:
    match sys.argv[1:]:
        case ["freeze", disk, checkpoint, name, *origin]:
            freeze(disk, checkpoint, name, *origin)
        case ["restore", disk, checkpoint, name, *options]:
            restore(disk, checkpoint, name, copy=options == ["--copy"])
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    try:
        main()
    except subprocess.CalledProcessError as error:
        # The program has said why.
        sys.exit(error.returncode)
    except OSError as error:
        sys.exit(str(error))
