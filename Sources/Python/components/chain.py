"""Reads and damages the images in the folder of a Longhorn replica.

    chain.py digest FOLDER SNAPSHOT...   a digest of what the volume shows at each snapshot, or - if an image is missing
    chain.py corrupt FOLDER SNAPSHOT...  damages the newest of these that can be damaged, and prints the DAMAGE and time
    chain.py find FOLDER DAMAGE...       the images that contain one of these damaged blocks

The images form a chain of differences. Each is as long as the volume, and a hole in it means "read the parent". So
written zeros are data, and a hole is not.
"""

import errno
import glob
import hashlib
import json
import os
import sys
import time
from collections.abc import Iterator
from typing import Any

BLOCK = 4096
ZEROS = bytes(BLOCK)
HASH = 8


def meta(name: str) -> Any:
    with open(f"{name}.meta", "rb") as file:
        return json.load(file)


def image_of(snapshot: str) -> str:
    return f"volume-snap-{snapshot}.img"


def chain(image: str) -> list[str]:
    """The image with all its parents, the oldest first."""
    parent = meta(image)["Parent"]
    return (chain(parent) if parent else []) + [image]


def offsets(image: str) -> Iterator[int]:
    """Yields where each block begins that is no hole."""
    with open(image, "rb", buffering=0) as file:
        end = 0
        while True:
            try:
                start = file.seek(end, os.SEEK_DATA)
            except OSError as error:
                if error.errno == errno.ENXIO:
                    return
                raise
            end = file.seek(start, os.SEEK_HOLE)
            yield from range(start, end, BLOCK)


def blocks(image: str) -> Iterator[tuple[int, bytes]]:
    with open(image, "rb", buffering=0) as file:
        for offset in offsets(image):
            yield offset, os.pread(file.fileno(), BLOCK, offset)


def digests(snapshots: list[str]) -> Iterator[str]:
    # A hash for each block of the volume. The next snapshot usually only adds images to those that were read.
    shown = bytearray()
    read: list[str] = []
    for snapshot in snapshots:
        try:
            images = chain(image_of(snapshot))
            if not read or images[: len(read)] != read:
                shown, read = bytearray(meta("volume")["Size"] // BLOCK * HASH), []
            for image in images[len(read) :]:
                for offset, data in blocks(image):
                    at = offset // BLOCK * HASH
                    shown[at : at + HASH] = bytes(HASH) if data == ZEROS else hashlib.sha256(data).digest()[:HASH]
                read.append(image)
            yield hashlib.sha256(shown).hexdigest()
        except FileNotFoundError:
            yield "-"


def damage(offset: int, data: bytes) -> str:
    return f"{offset}:{hashlib.sha256(data).hexdigest()}"


def flip(image: str, offset: int) -> str:
    """Flips 16 bytes of a block's data. The file's time stays, as it does when a disk goes bad."""
    before = os.stat(image)
    with open(image, "r+b", buffering=0) as file:
        data = os.pread(file.fileno(), BLOCK, offset)
        start = BLOCK - len(data.lstrip(b"\0"))
        os.pwrite(file.fileno(), bytes(~byte & 255 for byte in data[start : start + 16]), offset + start)
        os.fsync(file.fileno())
        data = os.pread(file.fileno(), BLOCK, offset)
    os.utime(image, ns=(before.st_atime_ns, before.st_mtime_ns))
    return damage(offset, data)


def corrupt(snapshots: list[str]) -> str:
    """Damages a block that no later image covers: any other would never be read."""
    covered: set[int] = set()
    for image in reversed(chain(meta("volume")["Head"])):
        if image in map(image_of, snapshots):
            if visible := [offset for offset, data in blocks(image) if offset not in covered and data != ZEROS]:
                return flip(image, visible[len(visible) // 2])
        covered.update(offsets(image))
    sys.exit(
        f"the volume reads no data from snapshot {' or '.join(snapshots)}, so damage there would prove nothing; "
        "next: write to the volume, then take a snapshot"
    )


def find(damages: list[str]) -> Iterator[str]:
    """Longhorn moves blocks into another image when it deletes a snapshot, so this looks into all of them."""
    places = [int(one.partition(":")[0]) for one in damages]
    for image in sorted(glob.glob("volume-*.img")):
        with open(image, "rb", buffering=0) as file:
            if any(damage(offset, os.pread(file.fileno(), BLOCK, offset)) in damages for offset in places):
                yield image


def main() -> None:
    command, folder, *arguments = sys.argv[1:]
    try:
        os.chdir(folder)
    except FileNotFoundError:
        if command != "digest":
            raise
        # A replica has an object before it has a folder.
        print(*["-"] * len(arguments))
        return
    match command:
        case "digest":
            print(*digests(arguments))
        case "corrupt":
            print(corrupt(arguments), int(time.time()))
        case "find":
            print(*find(arguments))


if __name__ == "__main__":
    try:
        main()
    except OSError as error:
        sys.exit(str(error))
