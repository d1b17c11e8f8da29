"""Reads the folders of Longhorn's replicas (v1 engine). It never changes a folder that exists.

    replica.py digest FOLDER         prints one digest of what the volume shows at the snapshots that users made
    replica.py list DISK VOLUME      prints the volume's usable folders on a disk, with their last write and head's size
    replica.py rank                  sorts such lines from all nodes, the best first
    replica.py flatten FOLDER NEW    makes a replica without snapshots that has the same data; prints the volume's size

A replica is a chain of images. Each is as long as the volume, and a hole in it means "read the parent". So `sha256sum`
reads every hole and still cannot tell it from written zeros, and `cp` or `rsync` may change what the volume contains.
"""

import errno
import hashlib
import json
import os
import sys
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

BLOCK = 4096
ZEROS = bytes(BLOCK)
HASH = 8
#: Replicas whose last writes are closer than this were in use together. Longhorn's own salvage has the same rule.
TOGETHER = timedelta(seconds=5)


def meta(file: Path) -> Any:
    return json.loads(Path(f"{file}.meta").read_bytes())


def chain(folder: Path) -> list[Path]:
    """The head and all its parents, the oldest first. A snapshot's `Name` is not its file's, so it is not used."""
    volume = meta(folder / "volume")
    if volume["Rebuilding"]:
        raise ValueError("its rebuild has not ended")
    if volume["Error"]:
        raise ValueError(f"Longhorn noted an error: {volume['Error']}")
    if volume["BackingFilePath"]:
        raise ValueError("part of its data is in a backing image")
    images = [folder / volume["Head"]]
    while parent := meta(images[0])["Parent"]:
        if folder / parent in images:
            raise ValueError(f"{parent} is its own ancestor")
        images.insert(0, folder / parent)
    if missing := [image.name for image in images if not image.exists()]:
        raise ValueError(f"{missing[0]} is missing")
    return images


def blocks(image: Path) -> Iterator[tuple[int, bytes]]:
    """Yields the offset and content of each block that is no hole."""
    with image.open("rb", buffering=0) as file:
        end = 0
        while True:
            try:
                start = file.seek(end, os.SEEK_DATA)
            except OSError as error:
                if error.errno == errno.ENXIO:
                    return
                raise
            end = file.seek(start, os.SEEK_HOLE)
            for offset in range(start, end, BLOCK):
                yield offset, os.pread(file.fileno(), BLOCK, offset)


def is_from_a_user(image: Path) -> bool:
    """Longhorn merges and prunes the other snapshots in each replica by itself."""
    return bool(meta(image)["UserCreated"] and not meta(image)["Removed"])


def digest(folder: Path) -> str:
    images = chain(folder)
    while images and not is_from_a_user(images[-1]):
        images.pop()
    if not images:
        raise ValueError("it has no snapshot that a user or a recurring job made")
    total = hashlib.sha256()
    # A hash for each block of the volume.
    shown = bytearray(meta(folder / "volume")["Size"] // BLOCK * HASH)
    for image in images:
        for offset, data in blocks(image):
            at = offset // BLOCK * HASH
            shown[at : at + HASH] = bytes(HASH) if data == ZEROS else hashlib.sha256(data).digest()[:HASH]
        if is_from_a_user(image):
            total.update(shown)
    return total.hexdigest()


def usable(disk: Path, volume: str) -> Iterator[str]:
    for folder in sorted(disk.glob(f"replicas/{volume}-{'[0-9a-f]' * 8}")):
        try:
            head = chain(folder)[-1].stat()
        except (OSError, ValueError) as error:
            print(f"left out: {folder}: {error}", file=sys.stderr)
            continue
        written = datetime.fromtimestamp(head.st_mtime, UTC).isoformat(timespec="microseconds")
        yield f"{folder} {written} {head.st_blocks * 512}"


def rank(lines: list[str]) -> list[str]:
    """Of the folders that were written last, the one with the most data in its head comes first."""
    if not lines:
        raise ValueError("no usable folder was found")
    folders = [(datetime.fromisoformat(line.split()[-2]), int(line.split()[-1]), line) for line in lines]
    last = max(written for written, _, _ in folders)
    order = [(size if last - written < TOGETHER else -1, written, line) for written, size, line in folders]
    return [line for _, _, line in sorted(order, reverse=True)]


def write_meta(file: Path, **fields: object) -> None:
    with open(f"{file}.meta", "x") as written:
        json.dump(fields, written)
        written.flush()
        os.fsync(written.fileno())


def flatten(folder: Path, new: Path) -> int:
    images, volume = chain(folder), meta(folder / "volume")
    new.mkdir(mode=0o700)
    head = new / "volume-head-000.img"
    with head.open("xb") as file:
        file.truncate(volume["Size"])
        for image in images:
            for offset, data in blocks(image):
                file.seek(offset)
                file.write(data)
        file.flush()
        os.fsync(file.fileno())
    now = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
    write_meta(head, Name=head.name, Parent="", Removed=False, UserCreated=False, Created=now, Labels=None)
    # This comes last, so that `list` leaves out a copy that was interrupted.
    write_meta(new / "volume", **volume | {"Head": head.name, "Parent": "", "Dirty": False})
    return int(volume["Size"])


def main() -> None:
    match sys.argv[1:]:
        case ["digest", folder]:
            print(digest(Path(folder)))
        case ["list", disk, volume]:
            for line in usable(Path(disk), volume):
                print(line)
        case ["rank"]:
            print(*rank(sys.stdin.read().splitlines()), sep="\n")
        case ["flatten", folder, new]:
            print(flatten(Path(folder), Path(new)))
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    try:
        main()
    except (OSError, ValueError) as error:
        sys.exit(f"replica.py {' '.join(sys.argv[1:])}: {error}")
