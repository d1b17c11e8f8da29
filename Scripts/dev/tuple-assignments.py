#!/usr/bin/env python3
"""tuple-assignments.py FOLDER: fails if Swift code assigns a tuple of values that could each have a line.

A tuple may be assigned to unpack a result, or where a value reads a name that the same statement sets, as in a swap.
"""

import re
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

TEXT_OR_COMMENT = re.compile(r'(#*)"""[\s\S]*?"""\1|(#+)".*?"\2|"(?:\\\((?:[^()]|\([^()]*\))*\)|\\.|[^"\\\n])*"|//.*')
NAMES = r"\(\s*(?P<names>[\w.\[\]?!$]+(?:,\s*[\w.\[\]?!$]+)+)\s*\)"
ASSIGNMENT = re.compile(rf"(?<![\w.)]){NAMES}(?:: \(.*\))? =\s+(?P<effects>(?:try |await )*)\(")
END_OF_STATEMENT = re.compile(r" *(\}|;|\n(?!\s*[.?]))")


@dataclass
class Assignment:
    """One statement such as `(a, b) = (1, 2)`. Its positions count characters in the file."""

    start: int
    names: list[str]
    effects: str
    values: list[slice]


def without_texts(source: str) -> str:
    """The source with each text and comment blanked out, so that their brackets and commas do not count."""
    return TEXT_OR_COMMENT.sub(lambda found: (" " if found[0].startswith("//") else "~") * len(found[0]), source)


def elements(code: str, start: int) -> list[slice]:
    """The elements of the tuple whose opening bracket is just before `start`."""
    found: list[slice] = []
    depth = 0
    for position in range(start, len(code)):
        character = code[position]
        depth += (character in "([{") - (character in ")]}")
        if depth < 0 or (depth == 0 and character == ","):
            found.append(slice(start, position))
            start = position + 1
        if depth < 0:
            break
    return found


def is_swap(names: list[str], values: list[str]) -> bool:
    return any(
        re.search(rf"(?<![\w.]){re.escape(name)}(?![\w:])", value)
        for index, name in enumerate(names)
        for value in values[index + 1 :]
    )


def needless_tuples(source: str) -> Iterator[Assignment]:
    code = without_texts(source)
    for found in ASSIGNMENT.finditer(code):
        names = re.split(r",\s*", found["names"])
        values = elements(code, found.end())
        is_literal = len(values) == len(names) and END_OF_STATEMENT.match(code, values[-1].stop + 1)
        if is_literal and not is_swap(names, [code[value] for value in values]):
            yield Assignment(found.start(), names, found["effects"], values)


def main(folder: Path) -> int:
    status = 0
    for file in sorted(folder.rglob("*.swift")):
        source = file.read_text()
        for assignment in needless_tuples(source):
            line = source.count("\n", 0, assignment.start) + 1
            names = ", ".join(assignment.names)
            print(f"{file}:{line}: error: assign each of {names} on its own line", file=sys.stderr)
            status = 1
    return status


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1])))
