"""Finds the keys in the settings of services. Only their digests leave the machine."""

import contextlib
import hashlib
import os
import re
import stat
from collections.abc import Iterator
from pathlib import PurePath

from asking import Asking, Json
from daemons import COMMENT, Service

WORD = r"""[^\s"'=:,;<>{}\[\]]{16,}"""
SETTING = re.compile(rf"""(?<![\w.-])([A-Za-z][\w.-]{{1,60}})["'\]]* *(?:=>|[=:, ]) *["']?(?:base64:)?({WORD})""")
RUN_OF_ONE_SORT = re.compile(r"[a-z_./-]+|[A-Z_]+|\d+")
PLAIN_WORD = re.compile(r"([A-Z]?[a-z]*|[A-Z]+)\d{0,4}")
# With another name, a change is only unproven, since a password or a checksum may change without harm.
NAME_OF_A_KEY = re.compile(r"(?i)key|secret|salt|pepper")
# A path, the next option, a salted hash, or PEM in Base64. The key of a certificate is new with each renewal.
NO_KEY = re.compile(r"(/[a-z.][a-z\d_.-]*){2}|--|!?\$\w+\$|LS0tLS1CRUdJTi")
MOST_BYTES = 1 << 20
MOST_BYTES_OF_A_KEY = 1 << 13


def digest(word: str) -> str:
    return hashlib.sha256(word.encode()).hexdigest()[:12]


def looks_random(word: str) -> bool:
    """Whether it changes between small letters, capitals and digits more often than a name does."""
    is_name = "." in word or all(map(PLAIN_WORD.fullmatch, re.split(r"[\W_]", word)))
    return not is_name and len(RUN_OF_ONE_SORT.findall(word)) > len(word) / 5


def values(source: str, text: str) -> Iterator[tuple[str, str, str]]:
    """The label, the name and the value of each long setting. A file may also be nothing but one value."""
    if alone := re.fullmatch(rf"({WORD})=*\s*", text):
        yield f"key in {source}", os.path.basename(source), alone[1]
    for name, value in SETTING.findall(text):
        # What precedes a value may be a part of a secret too.
        if not NO_KEY.match(value) and not (len(name) > 12 and looks_random(name)):
            yield f"key {name} in {source}", name, value


def small_files(top: str) -> Iterator[tuple[str, bool, bytes]]:
    """The path of each, whether only its owners can read it, and its content."""
    for folder, _, names in os.walk(top):
        for path in (f"{folder}/{name}" for name in names):
            with contextlib.suppress(OSError):
                status = os.lstat(path)
                if stat.S_ISREG(status.st_mode) and 0 < status.st_size <= MOST_BYTES_OF_A_KEY:
                    with open(path, "rb") as file:
                        yield path, not status.st_mode & stat.S_IROTH, file.read()


def private_files() -> tuple[dict[str, str], dict[str, bytes]]:
    """The private texts in /etc, and the files there that are only a key. A job may need one, as a service does."""
    found = list(small_files("/etc"))
    certificates = [PurePath(path) for path, _, content in found if b"BEGIN CERTIFICATE" in content]
    renewable = {one.stem for one in certificates} | {str(one.parent) for one in certificates}
    texts, keys = {}, {}
    for path, _, content in (one for one in found if one[1]):
        text = content.decode(errors="replace")
        if "PRIVATE KEY-----" not in text and "\ufffd" not in text:
            texts[path] = COMMENT.sub("", text)
        elif renewable.isdisjoint([PurePath(path).stem, os.path.dirname(path)]):
            keys[path] = content
    return texts, keys


def in_settings(services: list[Service]) -> dict[str, Json]:
    """The Secrets of pods are data, which the survey compares."""
    texts, keys = private_files()
    texts |= {path: text for service in services for path, text in service.settings.items() if path[-4:] != ".pub"}
    texts |= {service.label: service.read("environ") for service in services if service.kind == "container"}
    # Such a file may be no key at all, so a change to it is only unproven.
    found: dict[str, Json] = {
        f"key in {path}": {"isNamed": False, "values": {digest(key.hex()): True}} for path, key in keys.items()
    }
    for source, text in texts.items():
        for label, name, value in values(source, text):
            is_named = bool(NAME_OF_A_KEY.search(name))
            if is_named or looks_random(value):
                found.setdefault(label, {"isNamed": is_named, "values": {}})["values"][digest(value)] = looks_random(
                    value
                )
    return found


def in_repository() -> set[str]:
    words = set()
    for folder, inner, names in os.walk("."):
        inner[:] = [name for name in inner if name != ".git"]
        for path in (f"{folder}/{name}" for name in names):
            with contextlib.suppress(OSError, UnicodeError):
                if 0 < os.path.getsize(path) < MOST_BYTES:
                    with open(path, "rb") as file:
                        content = file.read()
                    words.add(content[:MOST_BYTES_OF_A_KEY].hex())
                    words.update(re.findall(WORD, content.decode()))
    return set(map(digest, words))


def ask(asking: Asking) -> None:
    """A value was generated if it looks random, and the repository does not have it."""
    found = [(machine, label, key) for machine, view in asking.views.items() for label, key in view["keys"].items()]
    written = in_repository() if found else set()
    for machine, label, key in found:
        is_generated = any(is_random and value not in written for value, is_random in key["values"].items())
        if key["isNamed"] or is_generated:
            matters = key["isNamed"] and is_generated
            asking.answer("key", machine, label, "works", grants=list(key["values"]), matters=matters)
