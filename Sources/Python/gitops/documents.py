"""Reads the YAML and JSON files of a repository, and says where and why one cannot be read."""

import codecs
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

from . import limits
from .kube import Failure, Object

NO_BREAK = "\u00a0"
#: Where YAML expects a space. A no-break space there silently becomes part of a key or a value.
MISPLACED = re.compile(rf"^[ -]*{NO_BREAK}|:{NO_BREAK}|{NO_BREAK}:?\s*$")


class Document(dict[str, Any]):
    """A mapping that knows where it was written, as `FILE:LINE`."""

    place = ""


class Loader(yaml.CSafeLoader):
    """Like Kubernetes, it takes a date and a single `=` for text."""


for tag in ("timestamp", "value"):
    Loader.add_constructor(f"tag:yaml.org,2002:{tag}", lambda _, node: node.value)


def text_of(file: Path, name: str) -> str:
    """Argo CD reads UTF-8, and UTF-16 with a byte order mark."""
    try:
        limits.check_size(file.stat().st_size, name)
        data = file.read_bytes()
    except OSError as error:
        raise Failure(f"{name}: {error.strerror}") from None
    try:
        text = data.decode("utf-16" if data[:2] in (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE) else "utf-8-sig")
    except UnicodeDecodeError as error:
        line = data.count(b"\n", 0, error.start) + 1
        raise Failure(f"{name}:{line}: this line is not UTF-8; save the file in that encoding") from None
    if "\0" in text:
        raise Failure(f"{name}:1: this is not UTF-8, but probably UTF-16 or UTF-32; save the file as UTF-8")
    return text


def plain_scalars(node: yaml.Node) -> Iterator[yaml.ScalarNode]:
    """The keys and values without quotes."""
    if isinstance(node, yaml.ScalarNode):
        if not node.style:
            yield node
    else:
        for child in node.value:
            for part in child if isinstance(child, tuple) else [child]:
                yield from plain_scalars(part)


def no_break_space(name: str, line: int) -> Failure:
    return Failure(f"{name}:{line}: this line has a no-break space (U+00A0); replace it with an ordinary space")


def explained(error: yaml.YAMLError, text: str, name: str) -> Failure:
    """The parser often stops some lines after the mistake, and does not name characters that nobody can see."""
    mark = getattr(error, "problem_mark", None)
    last = mark.line + 1 if mark else text.encode().count(b"\n", 0, getattr(error, "position", 0)) + 1
    lines = text.split("\n")[:last]
    for number, line in enumerate(lines, 1):
        if MISPLACED.search(line.partition("#")[0]):
            return no_break_space(name, number)
    if re.match(r"[ -]*\t", lines[-1]):
        return Failure(f"{name}:{last}: this line is indented with a tab; YAML allows only spaces")
    problem = getattr(error, "problem", None) or getattr(error, "reason", "")
    return Failure(f"{name}:{last}: this is not valid YAML or JSON: {problem}")


def constructed(node: yaml.Node, loader: Loader, name: str) -> Any:
    try:
        return loader.construct_document(node)
    except (ValueError, LookupError):  # Such as `!!int x`, or a number of thousands of digits.
        raise Failure(f"{name}:{node.start_mark.line + 1}: a value does not fit its type; put it in quotes") from None


def parse(text: str, name: str) -> list[Object]:
    """The mappings in a text, with the items of a `List` in its place."""
    loader, found = Loader(text), list[Object]()
    has_no_break_space = NO_BREAK in text
    try:
        limits.check(text, name)
        while loader.check_node() and (node := loader.get_node()):
            for scalar in plain_scalars(node) if has_no_break_space else []:
                if MISPLACED.search(scalar.value):
                    raise no_break_space(name, scalar.start_mark.line + 1)
            value = constructed(node, loader, name)
            is_list = isinstance(value, dict) and value.get("kind") == "List" and isinstance(value.get("items"), list)
            for item in value["items"] if is_list else [value]:
                if isinstance(item, dict):
                    found.append(document := Document(item))
                    document.place = f"{name}:{node.start_mark.line + 1}"
    except yaml.YAMLError as error:
        raise explained(error, text, name) from None
    return found


def load(file: Path, name: str) -> list[Object]:
    """The mappings in a file, which messages call `name`."""
    return parse(text_of(file, name), name)


def place_of(item: Object) -> str:
    return item.place if isinstance(item, Document) else ""
