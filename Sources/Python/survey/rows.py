"""Turns rows, keys and definitions into checksums, so that no content leaves a machine."""

import base64
import hashlib
import itertools
import re
import zlib
from array import array
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence

from place import Json, Place, label

DATABASE_KINDS = ("server", "role", "database", "table", "view", "sequence", "definition")
# What a server spells differently once a definition has been dumped and loaded: comments, casts, brackets and quotes.
SPELLING = re.compile(
    r"--[^\n]*|/\*.*?\*/|::(character varying|double precision|time(stamp)? with(out)? time zone|[\w.\"]+)|[][()\s`\"]",
    re.DOTALL,
)
# The word that keys of one kind begin with, such as `session:` or `/dns/`.
PREFIX = re.compile(rb"/?[A-Za-z][A-Za-z_.-]{0,31}[:/]")


def digest(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()[:16]


def definition(sql: str) -> str:
    return digest(SPELLING.sub("", sql).rstrip(",;").encode(errors="replace"))


def packed(values: Iterable[int]) -> str:
    """Checksums as Checksums.swift reads them."""
    return base64.b64encode(array("I", sorted(values))).decode()


def checksums(place: Place, count: int, rows: Iterable[bytes], columns: Sequence[str] = ()) -> Json:
    """An item's keys for its rows, whose cells are separated by tabs. What is too large is only counted."""
    if not place.take("rows", count):
        return {"count": count}
    has_cells = bool(columns) and place.take("cells", count * len(columns))
    of_rows, of_cells = array("I"), array("I")
    for row in rows:
        of_rows.append(zlib.crc32(row))
        if has_cells:
            of_cells.extend(map(zlib.crc32, row.split(b"\t")))
    keys = {"count": count, "rows": packed(of_rows)}
    return keys | ({"columns": columns, "cells": base64.b64encode(of_cells).decode()} if has_cells else {})


def add_tables(place: Place, database: Json, tables: list[Json], output: Iterator[bytes]) -> None:
    """Reports tables. For each, a client has printed its count, and then its rows with a tab before each."""
    for table in tables:
        count = int(next(output))
        rows = (line[1:-1] for line in itertools.islice(output, count if count <= table["most"] else 0))
        keys = checksums(place, count, rows, table["columns"])
        for _ in rows:
            pass
        place.add_within(database, "table", table["name"], table["states"], **table["keys"], **keys)
    # The client's exit status is checked at the end of its output.
    next(output, None)


def add_keys(place: Place, server: Json, keys: Iterable[tuple[bytes, list[bytes]]], suffix: str = "") -> None:
    """Reports keys by their prefixes. Each has its values, such as the members of a set, and may gain more."""
    counts: Counter[str] = Counter()
    rows: dict[str, array[int]] = defaultdict(lambda: array("I"))
    only_counted = set()
    for key, values in keys:
        prefix = PREFIX.match(key)
        name = f"{prefix[0].decode() if prefix else ''}*{suffix}"
        counts[name] += 1
        if place.take("rows", len(values)):
            rows[name].extend(zlib.crc32(value, zlib.crc32(key + b"\0")) for value in values)
        else:
            only_counted.add(name)
    for name, count in sorted(counts.items()):
        content = {} if name in only_counted else {"rows": packed(rows[name])}
        place.add_within(server, "keyspace", name, count=count, server=label(server), **content)
