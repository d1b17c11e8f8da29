"""Finds the values of tables in the text of a page. It knows only their checksums, which a survey has taken."""

import base64
import re
import zlib
from array import array
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from asking import Json

# How the reader of each engine prints a text.
SPELLINGS: dict[str, Callable[[str], str]] = {"postgres": str, "mariadb": "={}".format, "sqlite": repr}
WORD = re.compile(r"[^\W_]+(?:[-_./:@'+][^\W_]+)*")
# Such a word is no prose, and no number that a page could have by chance: `INV-0007`, or a mail address.
CODE = re.compile(r"(?=.*[^\W\d_])(?=.*[\d@])\S{6,}")
LONGEST_PHRASE, MOST_WORDS = 5, 20_000
# A page shows a table if it has so many values of one column. A code, or several words alone in an element, is enough.
ENOUGH = 3


def phrases(texts: Iterable[str]) -> Iterator[tuple[str, int]]:
    """What could be a value, each with its weight."""
    room = MOST_WORDS
    for text in dict.fromkeys(filter(None, map(str.strip, texts))):
        words = list(WORD.finditer(text))[:room]
        room -= len(words)
        yield text, ENOUGH if len(words) > 1 and len(text) >= 8 and re.search(r"[^\W\d]{3}", text) else 1
        for at, first in enumerate(words):
            for last in words[at : at + LONGEST_PHRASE]:
                yield text[first.start() : last.end()], ENOUGH if last is first and CODE.fullmatch(first[0]) else 1


def is_telling(text: str) -> bool:
    """Small numbers are on every page."""
    return len(text) >= (3 if re.search(r"[^\W\d]", text) else 5)


class Cell(NamedTuple):
    table: str
    column: str
    checksum: int


class Values:
    """`tables` are TableValues."""

    def __init__(self, tables: list[Json]) -> None:
        # For each engine and checksum, the tables and columns that have this value.
        self.owners: dict[str, dict[int, list[tuple[str, str]]]] = defaultdict(lambda: defaultdict(list))
        self.repeated: set[Cell] = set()
        for table in tables:
            cells, width = array("I", base64.b64decode(table["cells"])), len(table["columns"])
            for offset, column in enumerate(table["columns"]):
                owner = table["name"], column
                for checksum, count in Counter(cells[offset::width]).items():
                    self.owners[table["engine"]][checksum].append(owner)
                    if count > 1:
                        self.repeated.add(Cell(*owner, checksum))

    def cells_with(self, text: str) -> Iterator[Cell]:
        for engine, owners in self.owners.items() if is_telling(text) else ():
            # SQLite's reader prints a number without quotes.
            for spelling in {SPELLINGS[engine](text), text}:
                checksum = zlib.crc32(spelling.encode(errors="replace"))
                yield from (Cell(*owner, checksum) for owner in owners.get(checksum, ()))

    def single_cells(self, text: str) -> list[Cell]:
        """Those that no other row has in the same column."""
        return sorted(set(self.cells_with(text)) - self.repeated)

    def in_texts(self, texts: Iterable[str]) -> dict[str, dict[str, list[int]]]:
        """For each table and column, the weight of each of its values that the texts have."""
        weights: dict[str, int] = {}
        for phrase, weight in phrases(texts) if self.owners else ():
            weights[phrase] = max(weight, weights.get(phrase, 0))
        found: dict[str, dict[str, list[int]]] = defaultdict(lambda: defaultdict(list))
        for phrase, weight in weights.items():
            for table, column, _ in set(self.cells_with(phrase)):
                found[table][column].append(weight)
        return found


def shown(found: dict[str, dict[str, list[int]]], earlier: dict[str, list[str]] | None) -> dict[str, dict[str, int]]:
    """The number of values in each column that counts as shown.

    `earlier` has the columns that the page showed in the base. One value of those is enough.
    """
    tables = {
        table: {
            column: len(weights)
            for column, weights in columns.items()
            if sum(weights) >= ENOUGH or column in (earlier or {}).get(table, [])
        }
        for table, columns in found.items()
    }
    return {table: columns for table, columns in tables.items() if columns}
