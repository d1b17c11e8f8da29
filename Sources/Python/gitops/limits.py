"""The limits of a YAML file; YAMLLimits.swift has the same for the files that Swift reads.

A few aliases can make a small text stand for a document of any size, and deep nesting crashes libyaml's composer. So
the limits are checked on the parser's events, before a document is built.
"""

from dataclasses import dataclass

import yaml

from .kube import Failure

BYTES = 16 << 20
LEVELS = 100
VALUES_IN_DOCUMENT = 200_000
#: How many values the aliases of one file may repeat.
REPEATED_VALUES = 50_000
TOO_DEEP = f"this is nested deeper than the limit of {LEVELS} levels; flatten it"


class Excess(Failure):
    """A file is past a limit, so no other program may get it either."""


@dataclass
class Size:
    """What a value stands for once its aliases are expanded."""

    anchor: str | None = None
    values: int = 1
    characters: int = 0
    levels: int = 0

    def add(self, part: "Size") -> None:
        self.values += part.values
        self.characters += part.characters
        self.levels = max(self.levels, part.levels + 1)


class Tally:
    def __init__(self) -> None:
        #: The document, and the lists and mappings in it that have not ended yet.
        self.open: list[Size] = []
        self.anchors: dict[str | None, Size] = {}
        self.values = 0
        self.repeated = Size(values=0)

    def add(self, event: yaml.Event) -> str | None:
        """Counts one event, and returns the limit that it passes, in words."""
        problem = None
        if isinstance(event, yaml.ScalarEvent):
            self.anchors[event.anchor] = size = Size(characters=len(event.value))
            self.open[-1].add(size)
            problem = self.count(size)
        elif isinstance(event, yaml.CollectionStartEvent):
            problem = self.count(size := Size(event.anchor, levels=1))
            self.open.append(size)
        elif isinstance(event, yaml.CollectionEndEvent):
            size = self.open.pop()
            self.anchors[size.anchor] = size
            self.open[-1].add(size)
        elif isinstance(event, yaml.AliasEvent):
            problem = self.follow(event.anchor)
        elif isinstance(event, yaml.DocumentStartEvent):
            self.open, self.values = [Size()], 0
        return problem

    def follow(self, alias: str | None) -> str | None:
        if any(size.anchor == alias for size in self.open):
            return f"the alias `*{alias}` is inside its own anchor, so the value has no end; remove it"
        size = self.anchors.get(alias, Size())
        self.open[-1].add(size)
        self.repeated.add(size)
        if self.repeated.values > REPEATED_VALUES or self.repeated.characters > BYTES:
            limit = f"{REPEATED_VALUES} values or {BYTES >> 20} MB"
            return f"aliases repeat more than the limit of {limit}; use fewer of them"
        return self.count(size)

    def count(self, size: Size) -> str | None:
        self.values += size.values
        if len(self.open) - 1 + size.levels > LEVELS:
            return TOO_DEEP
        if self.values > VALUES_IN_DOCUMENT:
            return f"this document has more than the limit of {VALUES_IN_DOCUMENT} values; split it"
        return None


def check_size(size: int, name: str) -> None:
    if size > BYTES:
        raise Excess(f"{name}: this file is larger than the limit of {BYTES >> 20} MB; split it")


def check(text: str, name: str) -> None:
    """Raises `Excess` with the line at which a text passes a limit, or `YAMLError` if it is no YAML."""
    check_size(len(text), name)
    tally = Tally()
    try:
        for event in yaml.parse(text, yaml.CSafeLoader):
            if problem := tally.add(event):
                raise Excess(f"{name}:{event.start_mark.line + 1 if event.start_mark else 1}: {problem}")
    except yaml.MarkedYAMLError as error:
        # Some builds of libyaml have a limit of their own, which they reach while they look ahead.
        if error.problem_mark and "nesting" in str(error.problem):
            raise Excess(f"{name}:{error.problem_mark.line + 1}: {TOO_DEEP}") from None
        raise
