"""Turns rows, keys and definitions into checksums, so that no content leaves a machine."""

import base64
import hashlib
import itertools
import re
import zlib
from array import array
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

import large_tables
import row_names
from large_tables import Table
from place import Json, Place, label

DATABASE_KINDS = ("server", "role", "database", "table", "view", "sequence", "definition")
# A comment, or else one word of SQL as the first group.
WORD = re.compile(r"""--[^\n]*|/\*.*?\*/|('(?:[^']|'')*'|"(?:[^"]|"")*"|`[^`]*`|\w+|\S)""", re.DOTALL)
QUOTED_NAME = re.compile(r'["`]\w+["`]')
# Words of SQL. What is in round brackets is one word, which is such a list again.
Words = list[Any]
# The word that keys of one kind begin with, such as `session:` or `/dns/`.
PREFIX = re.compile(rb"/?[A-Za-z][A-Za-z_.-]{0,31}[:/]")
# What stands for NULL and for an empty text. Cells.swift knows its checksum.
EMPTY = b"\0"
# Three more letters make the mark that the visit types into one form.
MARK = b"zqdrill"
# Around a change, a table with more cells is large.
MOST_CELLS = 200_000
# MariaDB's reader puts `=` before each value.
DECIMAL = re.compile(rb"=?-?\d+\.\d+")
MOMENT = re.compile(
    rb"(=?(?:\d{4}-\d\d-\d\d|\d\d:\d\d:\d\d)[ \d:]*?)(?: 00:00:00(?!\.0*[1-9]))?(?:(\.\d*[1-9])0*|\.0+)?(?:\+00)?"
)


def noting_marks(place: Place, rows: Iterable[bytes]) -> Iterator[bytes]:
    for row in rows:
        if MARK in row:
            place.survey.setdefault("marks", []).extend(map(bytes.decode, re.findall(MARK + b"[a-z]{3}", row)))
        yield row


def digest(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()[:16]


def parse(sql: str, word: re.Pattern[str] = WORD) -> Words:
    """SQL without what a dump or a client may change: comments, spaces, and the quotes around a plain name."""
    levels: list[Words] = [[]]
    for one in filter(None, word.findall(sql)):
        if one == "(":
            levels.append([])
            levels[-2].append(levels[-1])
        elif one == ")" and len(levels) > 1:
            levels.pop()
        else:
            levels[-1].append(one[1:-1] if QUOTED_NAME.fullmatch(one) else one)
    return levels[0]


def definition(words: object) -> str:
    return digest(ascii(words).encode())


def table_parts(statement: Words) -> dict[str, Words]:
    """Splits CREATE TABLE into its columns, its constraints and the rest, since a table may gain some."""
    at = next((at for at, word in enumerate(statement) if isinstance(word, list)), len(statement))
    parts = {"its settings": statement[:at] + statement[at + 1 :]}
    seen: Counter[str] = Counter()
    for is_comma, group in itertools.groupby(itertools.chain(*statement[at : at + 1]), lambda word: word == ","):
        if is_comma:
            continue
        words = list(group)
        first, second, third = (word.upper() if isinstance(word, str) else "(" for word in [*words, "", ""][:3])
        if first == "CONSTRAINT" and second:
            name = f"constraint {words[1]}"
        elif second == "KEY" and third not in ("(", ""):
            name = f"index {words[2]}"
        elif second in ("KEY", "("):
            name = f"{first.lower()} {'key' if second == 'KEY' else 'constraint'}"
        else:
            name = f"index {words[1]}" if words[0] == "KEY" and third == "(" else f"column {words[0]}"
        seen[name] += 1
        parts[name if seen[name] == 1 else f"{name} {seen[name]}"] = words
    return parts


def add_details(item: Json, states: Iterable[str] = (), **named: dict[str, str]) -> None:
    """Gives an item further states, `facts` or `parts`."""
    known = item.get("states", [])
    item["states"] = known + sorted(set(states).difference(known))
    for key, values in named.items():
        item.setdefault(key, {}).update(values)


def add_statement(table: Json, statement: Words) -> None:
    """Adds all that CREATE TABLE says to the parts that a catalogue has given."""
    parts = {name: definition(words) for name, words in table_parts(statement).items()}
    known = table.get("parts", {})
    add_details(table, parts={f"the definition of {name}" if name in known else name: parts[name] for name in parts})


def position(number: int) -> int:
    """As much of a sequence's number as the engine can store."""
    return max(-(2**63), min(number, 2**63 - 1))


def packed(values: Iterable[int]) -> str:
    """Checksums as Checksums.swift reads them."""
    return base64.b64encode(array("I", sorted(values))).decode()


def unpacked(text: str) -> set[int]:
    return set(array("I", base64.b64decode(text)))


def unpadded(cell: bytes) -> bytes:
    """A value without the zeros and spaces that a wider type adds, as in `1.50` and `2020-01-31 00:00:00`."""
    if cell.endswith(b"0"):
        if DECIMAL.fullmatch(cell):
            return cell.rstrip(b"0").rstrip(b".")
        if moment := MOMENT.fullmatch(cell):
            return moment[1] + (moment[2] or b"")
    return cell.rstrip(b" ")


def checksums(
    place: Place, count: int, rows: Iterable[bytes], table: Table | None = None, empty: Sequence[bytes] = ()
) -> Json:
    """An item's keys for its rows, whose cells are separated by tabs. What is too large is only counted.

    `empty` has the ways in which the program prints NULL and an empty text.
    """
    keys: Json = {"count": count}
    rows = noting_marks(place, rows)
    columns = table.columns if table else ()
    if place.is_for_change and columns:
        keys["columns"] = columns
        rows = (b"\t".join([EMPTY if cell in empty else unpadded(cell) for cell in row.split(b"\t")]) for row in rows)
    if not place.take("rows", count):
        return keys
    if table and place.is_for_change and not place.is_first and table.file.exists():
        return keys | {"rows": packed(large_tables.as_before(table, rows)), "about": {"rows": "as before"}}
    size = count * len(columns)
    has_cells = (
        bool(columns)
        and not (place.is_for_change and place.is_first and size > MOST_CELLS)
        and place.take("cells", size)
    )
    is_large = bool(columns) and not has_cells and place.is_for_change and place.is_first
    of_rows, of_cells = array("I"), array("I")
    first_cells = []
    for row in rows:
        of_rows.append(zlib.crc32(row))
        if has_cells and place.is_for_change and place.is_first:
            first_cells.append(row.split(b"\t", 2)[:2])
        if has_cells or is_large:
            of_cells.extend(map(zlib.crc32, row.split(b"\t")))
    if table and is_large:
        large_tables.keep(table, of_rows, of_cells)
    elif table and place.is_for_change and place.is_first:
        table.file.unlink(missing_ok=True)
    keys["rows"] = packed(of_rows)
    if first_cells:
        keys["rowNames"] = row_names.of(columns, first_cells)
    return keys | ({"columns": columns, "cells": base64.b64encode(of_cells).decode()} if has_cells else {})


def printed_rows(place: Place, output: Iterator[bytes], table: Table, most: int, empty: Sequence[bytes]) -> Json:
    """A table's keys. A client has printed its count, and then, up to `most`, its rows with a tab before each."""
    count = int(next(output))
    rows = (line[1:-1] for line in itertools.islice(output, count if count <= most else 0))
    keys = checksums(place, count, rows, table, empty)
    for _ in rows:
        pass
    return keys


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
            rows[name].extend(zlib.crc32(value, zlib.crc32(key + b"\0")) for value in noting_marks(place, values))
        else:
            only_counted.add(name)
    for name, count in sorted(counts.items()):
        content = {} if name in only_counted else {"rows": packed(rows[name])}
        place.add_within(server, "keyspace", name, count=count, server=label(server), **content)
