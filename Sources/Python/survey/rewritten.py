"""Folders that a program rewrites by itself, such as a database's. No single file in one means anything."""

import contextlib
import os
import re
import stat
from collections.abc import Iterator

import files
from place import KUBERNETES, Json, Place
from rows import digest

API = f"{KUBERNETES}: server Kubernetes"
# A segment of a log or of a table, such as 000002.ldb.
NUMBERED = re.compile(r"_?000[0-9a-fA-F_-]*(\.\w+)?$")
# These come and go with the process.
OF_THE_PROCESS = re.compile(r"(?i)\.(pid|lock|tmp)$|^(lock|log)(\.old)?$")


def is_in_use(names: set[str], written: list[str]) -> bool:
    """Whether the files that are open for writing show such a folder."""
    return len(written) >= 3 or (bool(written) and any(map(NUMBERED.match, names)))


def contents(path: str) -> Iterator[tuple[str, os.stat_result]]:
    below = (f"{folder}/{name}" for folder, _, names in os.walk(path) for name in names)
    for file in below if os.path.isdir(path) else [path]:
        with contextlib.suppress(FileNotFoundError):
            status = os.lstat(file)
            # A database empties a file long before it deletes it.
            if stat.S_ISREG(status.st_mode) and status.st_size and not OF_THE_PROCESS.search(os.path.basename(file)):
                yield file, status


def trace(place: Place, path: str) -> Json:
    """A LabSurvey.Trace of all its files together."""
    found, opened = {}, []
    for file, status in contents(path):
        name = files.shown(file[len(path) + 1 :])
        found[name] = [files.birth(file, status), status.st_ctime_ns]
        opened += [name] * place.is_written(status)
    written = max((written for _, written in found.values()), default=0)
    return {"born": files.birth(path, os.lstat(path)), "written": written, "files": found, "openFiles": opened}


def content(place: Place, path: str) -> dict[str, str]:
    """A digest of all its files, if there is room. It is the same again only after a copy of the stopped program's."""
    found = []
    for file, status in contents(path):
        with contextlib.suppress(FileNotFoundError):
            found.append((file[len(path) :], files.content(place, file, status)))
    return {"digest": digest(ascii(sorted(found)).encode())} if all(one for _, one in found) else {}
