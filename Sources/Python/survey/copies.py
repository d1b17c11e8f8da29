"""Marks the files that only repeat a file of an installed program, as those of Django's `collectstatic` do."""

import contextlib
import os
import stat
import tarfile
import zipfile
import zlib
from collections import defaultdict
from collections.abc import Iterator

from packages import packaged
from place import Json, Place
from rows import digest

# A smaller file may equal another one by chance, and a larger one takes too long to be read twice.
SIZES = range(64, 1 << 24)
ARCHIVES = (".zip", ".tar", ".tgz", ".tar.gz", ".tar.bz2", ".tar.xz")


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


def members(archive: str, wanted: set[tuple[str, int]]) -> Iterator[tuple[str, str]]:
    """The name and the digest of each file in an archive that has a wanted name and size."""
    with contextlib.suppress(OSError, EOFError, RuntimeError, tarfile.TarError, zipfile.BadZipFile, zlib.error):
        if archive.endswith(".zip"):
            with zipfile.ZipFile(archive) as zipped:
                for entry in zipped.infolist():
                    if ((name := os.path.basename(entry.filename)), entry.file_size) in wanted:
                        yield name, digest(zipped.read(entry))
            return
        with tarfile.open(archive, "r|*") as tar:
            for one in filter(tarfile.TarInfo.isfile, tar):
                if ((name := os.path.basename(one.name)), one.size) in wanted and (file := tar.extractfile(one)):
                    yield name, digest(file.read())


def mark_unpacked(files: list[Json], installed: set[str]) -> None:
    """A command does not say what it writes, but the archive that it has unpacked does."""
    wanted = {(os.path.basename(one["name"]), int(one["facts"]["size"])) for one in files}
    unpacked = {member for path in installed if path.endswith(ARCHIVES) for member in members(path, wanted)}
    for one in files:
        if (os.path.basename(one["name"]), one["facts"]["content"]) in unpacked:
            one["isCopy"] = True


def mark(place: Place) -> None:
    """Compares each file with those that tasks have installed, and with the programs' files of the same name."""
    installed = set(place.request.get("settings", []))
    items = place.survey["items"]
    roots = {f"{one['kind']} {one['name']}": one["about"]["path"] for one in items if "path" in one.get("about", {})}
    others = [
        (one, path)
        for one in items
        if one["kind"] == "file" and "content" in one.get("facts", {}) and int(one["facts"]["size"]) < SIZES.stop
        if (path := path_of(one, roots)) not in installed and path not in packaged()
    ]
    mark_unpacked([one for one, _ in others], installed)
    candidates = [(one, path) for one, path in others if int(one["facts"]["size"]) in SIZES]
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
