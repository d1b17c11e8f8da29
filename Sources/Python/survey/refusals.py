"""Finds the statements that PostgreSQL has refused for a missing right, in the log that it writes by default."""

import contextlib
import json
import os
import re

from place import Place
from processes import Process

REFUSAL = re.compile(
    r"\bERROR:  (?:42501: )?((?:permission denied|must be (?:owner|superuser|(?:a )?member|able to)|must have admin"
    r"|new row violates row-level security).*?)(?: at character \d+)?$"
)
# A statement is quoted only up to its first text, number or comment, since these may be data or a password.
BEFORE_VALUES = re.compile(r'(?:[A-Za-z_]\w*|"\w+"|[ \t(),.*=<>;])*')
# Vault gives each lease's role another name.
LEASE = re.compile(r'"v-[^"]*"')
MOST_BYTES, MOST_LETTERS = 16 << 20, 100


def log_files(place: Place, process: Process) -> list[str]:
    """The files with its log, as this machine reaches them."""
    with contextlib.suppress(OSError):
        collected = re.findall(r"(?m)^stderr (.*)", process.read("cwd/current_logfiles"))
        return [f"/proc/{process.pid}/{'root' if path[0] == '/' else 'cwd'}/{path}" for path in collected]
    if os.path.isfile(errors := f"/proc/{process.pid}/fd/2"):
        return [errors]
    return [(place.container_of(process) or {}).get("LogPath", "")]


def lines_of(path: str) -> list[str]:
    with open(path, "rb") as file:
        file.seek(max(0, os.path.getsize(path) - MOST_BYTES))
        lines = file.read().decode(errors="replace").splitlines()
    wanted = (line for line in lines if "ERROR:  " in line or "STATEMENT:  " in line)
    # Docker wraps each line in JSON.
    return [json.loads(line)["log"].rstrip() if line.startswith('{"log":') else line for line in wanted]


def without_values(statement: str) -> str:
    found = BEFORE_VALUES.match(statement)
    start = (found[0] if found else "")[:MOST_LETTERS]
    return " ".join(start.split()) + " …" * (start != statement)


def logged(place: Place, process: Process) -> list[tuple[str, str]] | None:
    """Each refusal with the beginning of its statement; None if the server's log is in no file."""
    paths = list(filter(os.path.isfile, log_files(place, process)))
    found = []
    for lines in map(lines_of, paths):
        for line, following in zip(lines, [*lines[1:], ""], strict=False):
            if refusal := REFUSAL.search(line):
                statement = following.partition("STATEMENT:  ")[2]
                found.append((LEASE.sub("of a lease", refusal[1]), without_values(statement)))
    return found if paths else None
