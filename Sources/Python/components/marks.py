"""Prints those of its arguments that are the MD5 digest of a word or a COPY command in the files on its input."""

import bz2
import contextlib
import gzip
import hashlib
import lzma
import re
import sys
from collections.abc import Callable
from typing import Any

OPENERS: dict[bytes, Callable[..., Any]] = {b"\x1f\x8b": gzip.open, b"BZ": bz2.open, b"\xfd7": lzma.open}
# An archive of pg_dump compresses its rows, and not its COPY commands. The rest is an escaped character or a word.
MARK = re.compile(rb"(COPY \S+\.\S+) \(|\\[nrt]|([A-Za-z0-9]+)")
MOST_FILES, MOST_BYTES = 200, 1 << 24


def marks(path: str) -> set[bytes]:
    with contextlib.suppress(OSError, EOFError, lzma.LZMAError):
        with open(path, "rb") as file:
            opener = OPENERS.get(file.read(2), open)
        with opener(path, "rb") as file:
            return {found[1] or found[2] or b"" for found in MARK.finditer(file.read(MOST_BYTES))}
    return set()


missing = set(sys.argv[1:])
for name in sys.stdin.read().splitlines()[:MOST_FILES]:
    for digest in missing.intersection(hashlib.md5(mark).hexdigest() for mark in marks(name)):
        missing.remove(digest)
        print(digest)
