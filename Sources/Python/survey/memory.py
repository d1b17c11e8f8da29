"""Remembers what was read of a file until the machine boots again, so that only changed files are read once more.

The kernel gives a file a new ctime at each change, and no program can set that back. A VM remembers nothing, since its
clock can be set, and its disks can be written to behind the file system's back.
"""

import contextlib
import fcntl
import functools
import marshal
import os
import time
from collections.abc import Iterator
from typing import Any

# The resident process opens this, and so each of its children finds what the earlier ones have left.
SHARED = os.memfd_create("readers")
# Two changes within one tick of the clock give the same ctime, so a file must have been left alone for this long.
CALM_NS = 10**9
# This many files take about 15 MB.
MOST_FILES = 200_000


@functools.cache
def is_container() -> bool:
    with open("/proc/self/mounts", "rb") as file:
        return any(line.split()[1:3] == [b"/", b"overlay"] for line in file)


@contextlib.contextmanager
def locked() -> Iterator[None]:
    fcntl.lockf(SHARED, fcntl.LOCK_EX)
    try:
        yield
    finally:
        fcntl.lockf(SHARED, fcntl.LOCK_UN)


class Memory:
    """One request's view of it. `what` is anything that a value depends on besides the file."""

    def __init__(self) -> None:
        self.calm_since = time.time_ns() - CALM_NS
        self.has_learned = False

    @functools.cached_property
    def known(self) -> dict[tuple[int, int, int], tuple[int, Any]]:
        # It is empty at first, and cut off if its writer was killed.
        with locked(), contextlib.suppress(EOFError, ValueError):
            return dict(marshal.loads(os.pread(SHARED, os.fstat(SHARED).st_size, 0)))
        return {}

    def recall(self, what: object, status: os.stat_result) -> Any:
        changed, value = self.known.get((hash(what), status.st_dev, status.st_ino), (None, None))
        return value if changed == status.st_ctime_ns else None

    def learn(self, what: object, status: os.stat_result, value: object) -> None:
        if status.st_ctime_ns < self.calm_since and len(self.known) < MOST_FILES and is_container():
            self.known[hash(what), status.st_dev, status.st_ino] = status.st_ctime_ns, value
            self.has_learned = True

    def save(self) -> None:
        if self.has_learned:
            with locked(), contextlib.suppress(OSError):
                os.ftruncate(SHARED, 0)
                os.pwrite(SHARED, marshal.dumps(self.known), 0)
