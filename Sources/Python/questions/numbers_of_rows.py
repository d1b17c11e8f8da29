"""Finds the lines with numbers that a page shows with a row of a table: beside it in a list, or below its heading."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator
from typing import Any

import shown_values
import web
from asking import Json
from shown_values import Cell, Values
from web import Page

MOST_ROWS, MOST_LINES, MOST_WORDS = 25, 20, 8
HEADINGS = ("h1", "h2", "h3", "h4")
INLINE = {"a", "abbr", "b", "code", "em", "font", "i", "small", "span", "strong", "sub", "sup", "time", "u"}
# Such a word may be a key.
CODE = re.compile(r"(?=\S*[A-Za-z])(?=\S*\d)\S{12,}")


def pieces(element: Any, left_out: set[Any]) -> Iterator[tuple[Any, str]]:
    """The texts below an element, each with the element whose line it belongs to."""

    def walk(node: Any, line: Any) -> Iterator[tuple[Any, str]]:
        if node in left_out or node.tag in ("script", "style", "select") or not isinstance(node.tag, str):
            return
        line = line if node.tag in INLINE else node
        yield line, node.text or ""
        for child in node:
            yield from walk(child, line)
            yield line, child.tail or ""

    return walk(element, element)


def header_of(cell: Any) -> str:
    if cell.tag != "td":
        return ""
    position = len(cell.xpath("preceding-sibling::td | preceding-sibling::th")) + 1
    return str(cell.xpath("normalize-space(ancestor::table[1]/descendant::tr[1][not(td)]/th[$at])", at=position))


def lines_of(block: Any, name: str, left_out: set[Any], frame: set[str]) -> Iterator[Json]:
    """Each short line with a number. Its label is the header of its column, or else the words before it."""
    texts: dict[Any, str] = defaultdict(str)
    for line, text in pieces(block, left_out):
        texts[line] += "…" if text.strip() in frame and re.search(r"\d", text) else text
    before = ""
    for line, whole in texts.items():
        words = CODE.sub("…", whole.replace(name, "…")).split()
        if not re.search(r"\d", text := " ".join(words)):
            before = " ".join(words[:MOST_WORDS]) or before
        elif len(words) <= MOST_WORDS:
            yield {"label": header_of(line) or before, "text": text}


def names_of_rows(tree: Any, values: Values) -> dict[tuple[str, str], dict[Any, tuple[str, Cell]]]:
    """For each table and column, the elements that have a value which only one row has."""
    found: dict[tuple[str, str], dict[Any, tuple[str, Cell]]] = defaultdict(dict)
    for line, text in pieces(tree, set()):
        for phrase, weight in shown_values.phrases([text] * (len(text.split()) <= MOST_WORDS)):
            is_name = weight >= shown_values.ENOUGH or phrase == text.strip() or line.tag in HEADINGS
            for cell in values.single_cells(phrase) if is_name and re.search(r"[^\W\d]{2}", phrase) else ():
                found[cell.table, cell.column].setdefault(line, (phrase, cell))
    return found


def entries(names: dict[Any, tuple[str, Cell]]) -> dict[Any, tuple[str, Cell]]:
    """The largest element around each name that has no other name, if it stands in a list of such elements."""
    below: dict[Any, set[tuple[str, Cell]]] = defaultdict(set)
    for element, name in names.items():
        for one in element, *element.iterancestors():
            below[one].add(name)
    largest = {one: min(own) for one, own in below.items() if len(own) == 1 < len(below.get(one.getparent(), ()))}
    alike = Counter((one.getparent(), one.tag) for one in largest)
    return {one: name for one, name in largest.items() if alike[one.getparent(), one.tag] > 1}


def on(page: Page, values: Values, frame: set[str]) -> list[Json]:
    """ShownRows. `frame` has the texts that all pages of the site have, such as its version."""
    if not (page.is_html and page.outcome == "works" and page.text.strip() and values.owners):
        return []
    tree = web.tree_of(page)
    listed: dict[Any, tuple[str, Cell]] = {}
    headings = []
    for _, names in sorted(names_of_rows(tree, values).items()):
        listed = entries(names) | listed
        headings += [name for element, name in names.items() if element.tag in HEADINGS and name[0] not in frame]
    blocks = [(block, name, set[Any](), set[str]()) for block, name in listed.items()]
    blocks += [(tree, name, set(listed), frame) for name in headings[:1] if name not in listed.values()]
    rows = [
        cell._asdict() | {"lines": lines[:MOST_LINES]}
        for block, (name, cell), left_out, of_frame in blocks
        if (lines := list(lines_of(block, name, left_out, of_frame)))
    ]
    # A list may get another order, and the same rows must be chosen.
    return sorted(rows, key=lambda row: row["checksum"])[:MOST_ROWS]
