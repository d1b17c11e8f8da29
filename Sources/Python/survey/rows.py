"""Turns rows into checksums, so that no content leaves a machine."""

import base64
import itertools
import zlib
from array import array
from collections.abc import Iterable, Iterator, Sequence

from place import Json, Place

DATABASE_KINDS = ("server", "role", "database", "table", "view", "sequence")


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
    keys = {"count": count, "rows": base64.b64encode(array("I", sorted(of_rows))).decode()}
    return keys | ({"columns": columns, "cells": base64.b64encode(of_cells).decode()} if has_cells else {})


def add_tables(place: Place, database: Json, tables: list[Json], output: Iterator[bytes]) -> None:
    """Reports tables. For each, a client has printed its count, and then its rows with a tab before each."""
    for table in tables:
        count = int(next(output))
        rows = (line[1:-1] for line in itertools.islice(output, count if count <= table["most"] else 0))
        keys = checksums(place, count, rows, table["columns"])
        for _ in rows:
            pass
        place.add_within(database, "table", table["name"], table["states"], facts=table["facts"], **keys)
    # The client's exit status is checked at the end of its output.
    next(output, None)
