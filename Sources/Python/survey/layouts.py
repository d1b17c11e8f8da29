"""Applies what layouts.toml says of single programs."""

import os
import re
import tomllib
from collections.abc import Iterable

import certificates
from place import Json

with open(f"{os.path.dirname(__file__)}/layouts.toml", "rb") as table:
    PROGRAMS: list[Json] = list(tomllib.load(table).values())


def any_of(patterns: Iterable[str]) -> re.Pattern[str]:
    return re.compile("|".join(f"(?:{pattern})" for pattern in patterns))


class Paths:
    """The paths that any program lists under one key."""

    def __init__(self, key: str) -> None:
        listed = (rule for program in PROGRAMS for rule in program.get(key, ()))
        self.rules: list[Json] = [{"path": rule} if isinstance(rule, str) else rule for rule in listed]
        # Each file of a machine is looked up, and nearly none has a rule.
        self.candidates = any_of(rule["path"] for rule in self.rules)

    def __contains__(self, path: str) -> bool:
        return bool(self.candidates.fullmatch(path)) and any(
            "marker" not in rule or os.path.exists(os.path.normpath(f"{path}/{rule['marker']}"))
            for rule in self.rules
            if re.fullmatch(rule["path"], path)
        )


DATA, MANAGED, REISSUED, PARTLY_IGNORED = map(Paths, ("data", "managed", "reissued", "ignore"))
CACHES, IDENTITY, LEFT_OUT, OPTIONAL = map(Paths, ("cache", "identity", "leftOut", "optional"))
OWN_OBJECTS = any_of(pattern for program in PROGRAMS for pattern in program.get("ownObjects", ()))
FIELDS: dict[str, str] = {name: paths for program in PROGRAMS for name, paths in program.get("fields", {}).items()}
REWRITERS = [
    (program, list(map(set, program.get("signs", ()))), any_of(program.get("rewritten", ())))
    for program in PROGRAMS
    if "signs" in program or "rewritten" in program
]


def rewritten_folder(folder: str, names: set[str]) -> Json | None:
    """The keys of its item, if a program is known to rewrite it."""
    for program, signs, paths in REWRITERS:
        if any(map(names.issuperset, signs)) or paths.fullmatch(folder):
            return {"server": program["server"]} if "server" in program else {}
    return None


def lasting_fields(title: str) -> str | None:
    """An expression for the fields that must stay of a Kubernetes object, if its program lists them."""
    return next((paths for name, paths in FIELDS.items() if re.fullmatch(name, title)), None)


def lasting_content(path: str) -> bytes | None:
    """What must stay of a file, if that is not all of it."""
    if path not in PARTLY_IGNORED and path not in REISSUED:
        return None
    with open(path, "rb") as file:
        content = file.read()
    for program in PROGRAMS:
        for paths, text in program.get("ignore", {}).items():
            if re.fullmatch(paths, path):
                content = re.sub(text.encode(), b"", content)
    return certificates.by_names(content) if path in REISSUED else content
