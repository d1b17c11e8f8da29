"""Names the rows of a table by their keys, so that an entry can allow one row to differ."""

import re
import zlib
from collections.abc import Sequence

from plain_values import SENSITIVE

# Any other key may be a token or an address, and is named by its checksum.
NUMBER, WORD = re.compile(rb"\d{1,9}"), re.compile(rb"[A-Za-z][A-Za-z_.:-]{0,60}")


def of(columns: Sequence[str], rows: list[list[bytes]]) -> list[str] | None:
    """Such as `id=7`, from the first two cells of each row. None if the first column is no key."""
    # MariaDB's reader puts `=` before each value, and SQLite's has quotes around a text.
    first, *others = ([cell.strip(b"='") for cell in cells] for cells in zip(*rows, strict=False))
    column, keys = columns[0], first
    # A table of settings often has a name after its generated id.
    if others and all(map(NUMBER.fullmatch, first)) and len(set(others[0])) == len(rows):
        has_words = 2 * sum(bool(WORD.fullmatch(cell)) for cell in others[0]) > len(rows) > 1
        if has_words and not is_secret(columns[1]):
            column, keys = columns[1], others[0]
    if len(set(keys)) < len(rows):
        return None
    return [f"{column}={shown(key, is_secret(column))}" for key in keys]


def is_secret(column: str) -> bool:
    return column != "key" and bool(SENSITIVE.search(column))


def shown(key: bytes, is_hidden: bool) -> str:
    is_plain = not is_hidden and (NUMBER.fullmatch(key) or WORD.fullmatch(key))
    return key.decode() if is_plain else f"#{zlib.crc32(key):08x}"
