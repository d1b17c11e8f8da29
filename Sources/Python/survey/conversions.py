"""Reads a column of PostgreSQL in its old type after a change, so that a conversion without loss changes no value.

The server converts each value back. The old types stay in a file on the machine, as the cells of large tables do.
"""

import json
from collections.abc import Callable
from pathlib import Path

from large_tables import FOLDER, Table
from place import Unreadable

# `json` keeps spaces and the order of keys, which are no part of the value.
SAME_VALUES = {"json": "jsonb"}


def quoted(name: str) -> str:
    return '"' + name.replace('"', '""') + '"'


def file_of(table: Table) -> Path:
    return table.file.with_suffix(".types")


def keep(table: Table, types: list[str]) -> None:
    """Saves the types under the columns' ids and names, since a change may rename a column or make it again."""
    FOLDER.mkdir(mode=0o700, exist_ok=True)
    known = dict(zip(table.columns, types, strict=True)) | dict(zip(table.ids, types, strict=True))
    file_of(table).write_text(json.dumps(known))


def old_types(table: Table, types: list[str]) -> list[str]:
    """The type that each column had in the first survey. A new column has its present one."""
    known = json.loads(file_of(table).read_text()) if file_of(table).exists() else {}
    return [
        known.get(number) or known.get(name) or now
        for number, name, now in zip(table.ids, table.columns, types, strict=True)
    ]


def expression(column: str, now: str, was: str) -> str:
    """SQL for a column's value in its old type. A value that this type cannot hold is new, and stays as it is."""
    if was in SAME_VALUES:
        return f"{column}::{SAME_VALUES[was]}"
    if was == now:
        return column
    fits = f"{column}::{was}::{now}::text = {column}::text"
    return f"CASE WHEN {fits} THEN format('%s', {column}::{was}) ELSE format('%s', {column}) END"


def columns_as_before(
    table: Table, source: str, types: list[str], is_first: bool, ask: Callable[[str], str]
) -> list[str] | None:
    """What to select from a table in the place of its columns. None if the columns themselves will do."""
    if is_first:
        keep(table, types)

    def checked(column: str, now: str, was: str) -> str:
        converted = expression(column, now, was)
        try:
            if converted != column:
                ask(f"SELECT count({converted}) FROM {source}")
        except Unreadable:
            # The server has no way back to the old type.
            return column
        return converted

    plain = [quoted(column) for column in table.columns]
    selected = list(map(checked, plain, types, types if is_first else old_types(table, types)))
    return None if selected == plain else selected
