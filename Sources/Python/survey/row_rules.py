"""Describes what a table demands of its rows, as TableRules.swift reads it."""

from collections.abc import Iterator, Sequence

from place import Json
from rows import Words, definition

# With these, an expression can be false for NULL.
ABOUT_NULL = {"NULL", "IS", "COALESCE", "IFNULL", "ISNULL", "NOTNULL", "CASE", "IF", "TYPEOF", "NUM_NONNULLS"}


def flat(words: Words) -> Iterator[str]:
    for word in words:
        yield from flat(word) if isinstance(word, list) else [word]


def unique(columns: Sequence[str], expression: object = None) -> Json:
    """`expression` is the definition of an index that is partial, or not only on columns."""
    if expression:
        return {"what": "a unique index", "columns": [], "definition": definition(expression)}
    return {"what": "a unique index", "columns": columns}


def foreign_key(columns: Sequence[str], target: str) -> Json:
    return {"what": f"a foreign key to {target}", "columns": columns}


def check(words: Words, columns: Sequence[str]) -> Json:
    used = set(flat(words))
    named = [column for column in columns if column in used]
    is_met_by_null = len(named) == 1 and ABOUT_NULL.isdisjoint(map(str.upper, used))
    return {"what": "a check", "columns": named * is_met_by_null, "definition": definition(words)}


def checks(statement: Words, columns: Sequence[str]) -> Iterator[Json]:
    """Those in a CREATE TABLE."""
    for before, word in zip(["", *statement], statement, strict=False):
        if isinstance(word, list):
            yield from [check(word, columns)] if str(before).upper() == "CHECK" else checks(word, columns)


def rules(columns: Sequence[tuple[str, str, bool, bool]], conditions: Sequence[Json]) -> Json:
    """Each column has its name, its type, whether it is NOT NULL, and whether the database fills it."""
    return {
        "types": {name: kind for name, kind, _, _ in columns},
        "notNull": [name for name, _, is_not_null, _ in columns if is_not_null],
        "filled": [name for name, _, _, is_filled in columns if is_filled],
        "conditions": conditions,
    }
