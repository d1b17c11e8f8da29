"""Knows the rows of a large table again after a change has added, dropped, renamed or filled columns.

The engine does that with the checksums of single cells. Those of a large table are too many to be sent to it, so they
stay in a file on the machine. A later survey gives each row that has kept its values the checksum that it had at first.
"""

import hashlib
import marshal
import zlib
from array import array
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

# It must outlast a reboot.
FOLDER = Path("/var/tmp/drill-cells")
EMPTY = zlib.crc32(b"\0")
# So many old rows with the same key are tried for each new one, which keeps the time linear.
MOST_TRIES = 50


class Table(NamedTuple):
    name: str
    columns: Sequence[str]
    # The server's own names for them, which stay when they are renamed.
    ids: Sequence[str] = ()

    @property
    def file(self) -> Path:
        return FOLDER / hashlib.sha256(self.name.encode()).hexdigest()[:16]

    def place_of(self, index: int, earlier: "Table") -> int | None:
        """Where it has a column of an earlier reading. A new column in the place of an old one is compared with it."""
        if earlier.columns[index] in self.columns:
            return self.columns.index(earlier.columns[index])
        if earlier.ids and earlier.ids[index] in self.ids:
            return self.ids.index(earlier.ids[index])
        return index if index < len(self.columns) and self.columns[index] not in earlier.columns else None


def keep(table: Table, rows: "array[int]", cells: "array[int]") -> None:
    FOLDER.mkdir(mode=0o700, exist_ok=True)
    described = (table.name, tuple(table.columns), tuple(table.ids))
    table.file.write_bytes(marshal.dumps((described, rows.tobytes(), cells.tobytes())))


def as_before(table: Table, rows: Iterable[bytes]) -> Iterator[int]:
    """The checksums of a later reading."""
    described, *kept = marshal.loads(table.file.read_bytes())
    earlier = Table(*described)
    checksums, cells = (array("I", one) for one in kept)
    width = len(earlier.columns)
    # The old cells, by the place that their column has now.
    old = {now: cells[was::width] for was in range(width) if (now := table.place_of(was, earlier)) is not None}
    full = [now for now, column in old.items() if EMPTY not in column]
    partial = [(now, column) for now, column in old.items() if now not in full]
    # The rows with the same key form a chain, which begins in `first` and goes on in `following`.
    first: dict[int, int] = {}
    following = array("i", [-1]) * len(checksums)
    keys = array("q", map(hash, zip(*(old[now] for now in full), strict=True))) or array("q", [hash(())]) * len(
        checksums
    )
    for number in reversed(range(len(checksums))):
        following[number] = first.get(keys[number], -1)
        first[keys[number]] = number
    for row in rows:
        new = list(map(zlib.crc32, row.split(b"\t")))
        key = hash(tuple(map(new.__getitem__, full)))
        before = -1
        number = first.get(key, -1)
        for _ in range(MOST_TRIES):
            if number < 0 or all(column[number] in (new[now], EMPTY) for now, column in partial):
                break
            before = number
            number = following[number]
        else:
            number = -1
        if number < 0:
            yield zlib.crc32(row)
            continue
        if before < 0:
            first[key] = following[number]
        else:
            following[before] = following[number]
        yield checksums[number]
