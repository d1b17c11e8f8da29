"""Checksums for the lines of a text file, or the keys and values of JSON. They count if its program writes the file."""

import contextlib
import functools
import glob
import json
import os
import re
import time
import zlib
from collections.abc import Iterator

import plain_values
from place import Json, Place
from processes import Process
from rows import packed

BINARY = re.compile(rb"[\x00-\x06\x0e-\x1a]")
LIKE_JSON = re.compile(rb'\s*(\{|\[\s*[]\[{"\d-])')
PRIVATE_KEY = re.compile(rb"PRIVATE KEY( BLOCK)?-----|AGE-SECRET-KEY-")
PATH = re.compile(rb"(?<![\w./-])(?:/[\w.@-]+)+")
# A line that begins with a plain name and gives it a value. A password has mixed letters, or no value after it.
SETTING = re.compile(
    rb"(?m)^[ \t]*(?:export )?([a-z]+\d?(?:[_.-][a-z]+\d?)*|[A-Z]+(?:_[A-Z]+)*)(?:[ \t]*=|:?[ \t])[ \t]*([^=\s].*)"
)
WITH_SETTINGS = re.compile(r"/etc/default/|\.(cfg|cnf|conf|env|ini|properties|toml|ya?ml)$")
MOST_SETTINGS = 200
# A setting that names a folder is no longer than this.
MOST_BYTES_OF_A_SETTING = 1 << 17
# A long line takes as much room as several short ones.
BYTES_OF_A_LINE = 64
# Of the room for the files that have not been written since the boot, no single one takes more.
MOST_LINES = 20_000
# For how many seconds a file must have been left alone, so that it is not read half written.
PAUSE = 0.02


@functools.cache
def boot_time() -> float:
    """A container has its host's uptime, but a first process of its own."""
    started = int(Process(1).read("stat").split()[21]) / os.sysconf("SC_CLK_TCK")
    return time.time() - time.clock_gettime(time.CLOCK_BOOTTIME) + started


@functools.cache
def skeleton() -> list[bytes | None]:
    """The contents of the files that each new user gets."""
    return [read(path) for path in glob.glob("/etc/skel/*", include_hidden=True) if os.path.isfile(path)]


def is_stock(path: str, text: bytes) -> bool:
    """Whether it is as each new user gets it, or is the page that a web server's package has copied."""
    pages = glob.glob("/usr/share/*/*/index.html") if path.startswith("/var/www/html/index.") else []
    return text in skeleton() or text in map(read, pages)


def add_lines(place: Place, item: Json, path: str, status: os.stat_result, earlier: Json) -> None:
    """It is not known yet which files will change. Those that are likely to have room of their own."""
    is_open = place.is_written(status)
    is_live = (is_open or status.st_mtime > boot_time()) if place.is_first else "live" in earlier.get("about", {})
    room = "live lines" if is_live else "lines"
    most = place.room[room] if is_live else min(place.room[room], MOST_LINES * place.growth)
    if status.st_size > most * BYTES_OF_A_LINE or (text := read(path)) is None:
        return
    if worth := "key" if PRIVATE_KEY.search(text) else "none" if is_stock(path, text) else None:
        item["worth"] = worth
    if WITH_SETTINGS.search(path) and len(text) <= MOST_BYTES_OF_A_SETTING and not place.is_for_change:
        if len(found := settings(text)) <= MOST_SETTINGS:
            item["settings"] = found
    if place.is_for_change and len(text) <= MOST_BYTES_OF_A_SETTING:
        item["namedFolders"] = sorted(one.decode() for one in set(PATH.findall(text)) if os.path.isdir(one))
        if path.startswith("/etc/") or WITH_SETTINGS.search(path):
            plain_values.add(item, plain_values.of_settings(text, status))
    size = max(len(text) // BYTES_OF_A_LINE, text.count(b"\n"), 2 * text.count(b",") if LIKE_JSON.match(text) else 1)
    if size > most or not place.take(room, size):
        return
    if is_live:
        item["about"] = item.get("about", {}) | {"live": "yes"}
    if (values := of_json(text)) is not None:
        item |= {"lines": packed(values), "isJSON": True}
        return
    if is_open and place.is_first and b"\n" in text:
        # The rest of the last line may still be in the program's buffer.
        text = text[: text.rindex(b"\n")]
    item["lines"] = packed(map(zlib.crc32, filter(None, text.splitlines())))


def settings(text: bytes) -> dict[str, int]:
    """A short checksum for the values of each name, so that a verdict can name those that differ."""
    found: dict[str, int] = {}
    for name, value in SETTING.findall(text):
        found[name.decode()] = zlib.crc32(value, found.get(name.decode(), 0)) & 0xFFFF
    return found


def read(path: str) -> bytes | None:
    """A file's content, if it is text."""
    for _ in range(3):
        with open(path, "rb") as file:
            if BINARY.search(text := file.read(1024)):
                return None
            text += file.read()
            if abs(time.time() - os.fstat(file.fileno()).st_mtime) >= PAUSE:
                break
        time.sleep(PAUSE)
    return text


def of_json(text: bytes) -> list[int] | None:
    """A key counts by itself too, since it must stay even if its value changes."""
    if LIKE_JSON.match(text):
        with contextlib.suppress(ValueError, RecursionError):
            found = list(leaves(json.loads(text), 0))
            keys = {key for key, _ in found}
            return [*keys, *(zlib.crc32(ascii(value).encode(), key) for key, value in found)]
    return None


def leaves(value: object, key: int) -> Iterator[tuple[int, object]]:
    """Each plain value with the checksum of the keys that lead to it. It may move within a list."""
    if isinstance(value, dict):
        for name, inner in value.items():
            yield from leaves(inner, zlib.crc32(ascii(name).encode(), key))
    elif isinstance(value, list):
        for inner in value:
            yield from leaves(inner, key)
    else:
        yield key, value
