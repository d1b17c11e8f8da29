"""Marks the files that only repeat a file of an installed program, as those of Django's `collectstatic` do."""

import contextlib
import os
import stat
from collections import defaultdict

from packages import packaged
from place import Json, Place
from rows import digest

# A smaller file may equal another one by chance, and a larger one takes too long to be read twice.
SIZES = range(64, 1 << 24)


def path_of(item: Json, roots: dict[str, str]) -> str:
    return str(item["name"] if item["name"].startswith("/") else f"{roots.get(item['within'], '')}/{item['name']}")


def content_of(path: str) -> str | None:
    with contextlib.suppress(OSError), open(path, "rb") as file:
        return digest(file.read())
    return None


def by_size(paths: set[str]) -> dict[int, list[str]]:
    found = defaultdict(list)
    for path in paths:
        with contextlib.suppress(OSError):
            if stat.S_ISREG((status := os.lstat(path)).st_mode):
                found[status.st_size].append(path)
    return found


def mark(place: Place) -> None:
    """Compares each file with those that tasks have installed, and with the programs' files of the same name."""
    installed = set(place.request.get("settings", []))
    items = place.survey["items"]
    roots = {f"{one['kind']} {one['name']}": one["about"]["path"] for one in items if "path" in one.get("about", {})}
    candidates = [
        (one, path)
        for one in items
        if one["kind"] == "file" and "content" in one.get("facts", {}) and int(one["facts"]["size"]) in SIZES
        if (path := path_of(one, roots)) not in installed and path not in packaged()
    ]
    names = {os.path.basename(path) for _, path in candidates}
    # Debian's packages have too many files to ask each for its size.
    shipped = {path for path in packaged() if path.startswith("/usr/") and path.rpartition("/")[2] in names}
    originals = by_size(installed | shipped)
    contents: dict[int, set[str | None]] = {}
    for item, _ in candidates:
        size = int(item["facts"]["size"])
        if size not in contents:
            contents[size] = set(map(content_of, originals.get(size, [])))
        if item["facts"]["content"] in contents[size]:
            item["isCopy"] = True
