"""Tells which folders of a container machine are still those of its image, so that later surveys need not walk them.

Before an overlay changes a file, it makes all folders around that file again in its upper layer. So nothing has changed
below a folder that is older than this layer. Other machines have no such folders, and are walked in full.
"""

import functools
import json
import os
import re
from collections.abc import Iterable
from typing import NamedTuple

import files
from memory import is_container
from packages import with_parents


class Untouched(NamedTuple):
    """A folder of the image that has nothing but the unchanged files of packages."""

    born: int
    # How many these are, and their newest ctime.
    files: int
    written: int


@functools.cache
def mount_points() -> set[str]:
    with open("/proc/self/mounts", errors="surrogateescape") as file:
        return {re.sub(r"\\(\d{3})", lambda code: chr(int(code[1], 8)), line.split(" ")[1]) for line in file}


@functools.cache
def around_mounts() -> set[str]:
    return {folder for point in mount_points() for folder in with_parents(point)}


def birth_in_image(folder: str) -> int | None:
    """A mount changes what is below a folder, and leaves the folder as old as it was."""
    if is_container() and folder not in around_mounts() and mount_points().isdisjoint(with_parents(folder)):
        born, layer = files.time_of_birth(folder), files.time_of_birth("/")
        if born and layer and born < layer:
            return born
    return None


def find_untouched(walked: Iterable[str], reported: Iterable[str], times: dict[str, int]) -> str:
    """The largest such folders, as text for a later survey. `times` has the ctime of each file of a package."""
    needed = {folder for path in reported for folder in with_parents(path)}
    found: dict[str, tuple[int, list[int]]] = {}
    # For each folder in one of them, that one's list of times.
    lists: dict[str, list[int]] = {}
    for folder in sorted(set(walked) - needed - {""}):
        if (parent := os.path.dirname(folder)) in lists:
            lists[folder] = lists[parent]
        elif born := birth_in_image(folder):
            found[folder] = born, lists.setdefault(folder, [])
    for path, time in times.items():
        if (own := lists.get(path.rpartition("/")[0])) is not None:
            own.append(time)
    return json.dumps({folder: Untouched(born, len(own), max(own, default=0)) for folder, (born, own) in found.items()})


def still_untouched(text: str) -> dict[str, Untouched]:
    known = {folder: Untouched(*values) for folder, values in json.loads(text).items()}
    return {folder: one for folder, one in known.items() if birth_in_image(folder) == one.born}
