"""Finds the statements that PostgreSQL has refused for a missing right, in the log that it writes by default."""

import contextlib
import glob
import json
import os
import re
import subprocess

from place import POD_UID, Place
from processes import Process

REFUSAL = re.compile(
    r"\bERROR:  (?:42501: )?((?:permission denied|must be (?:owner|superuser|(?:a )?member|able to)|must have admin"
    r"|new row violates row-level security).*?)(?: at character \d+)?$"
)
# A statement is quoted only up to its first text, number or comment, since these may be data or a password.
BEFORE_VALUES = re.compile(r'(?:[A-Za-z_]\w*|"\w+"|[ \t(),.*=<>;])*')
# Vault gives each lease's role another name.
LEASE = re.compile(r'"v-[^"]*"')
MOST_BYTES, MOST_LINES, MOST_LETTERS = 16 << 20, 20_000, 100


def log_files(place: Place, process: Process) -> list[str]:
    """The files with its log, as this machine reaches them."""
    with contextlib.suppress(OSError):
        collected = re.findall(r"(?m)^stderr (.*)", process.read("cwd/current_logfiles"))
        return [f"/proc/{process.pid}/{'root' if path[0] == '/' else 'cwd'}/{path}" for path in collected]
    if os.path.isfile(errors := f"/proc/{process.pid}/fd/2"):
        return [errors]
    if pod := POD_UID.search(process.read("mountinfo")):
        return glob.glob(f"/var/log/pods/*_{pod[1]}/*/*.log")
    return [(place.container_of(process) or {}).get("LogPath", "")]


def lines_of(path: str) -> list[str]:
    with open(path, "rb") as file:
        file.seek(max(0, os.path.getsize(path) - MOST_BYTES))
        lines = file.read().decode(errors="replace").splitlines()
    wanted = (line for line in lines if "ERROR:  " in line or "STATEMENT:  " in line)
    # Docker wraps each line in JSON.
    return [json.loads(line)["log"].rstrip() if line.startswith('{"log":') else line for line in wanted]


def in_journal(process: Process) -> list[str] | None:
    """None unless it is a unit whose output goes there."""
    unit = re.search(r"/([^/\n]+\.service)$", process.read("cgroup"), re.MULTILINE)
    if not (unit and process.shares("pid") and process.link("fd/2").startswith("socket:")):
        return None
    command = ["journalctl", f"--unit={unit[1]}", "--output=cat", "--quiet", f"--lines={MOST_LINES}"]
    return subprocess.check_output(command, text=True, errors="replace").splitlines()


def without_values(statement: str) -> str:
    found = BEFORE_VALUES.match(statement)
    start = (found[0] if found else "")[:MOST_LETTERS]
    return " ".join(start.split()) + " …" * (start != statement)


def logged(place: Place, process: Process) -> list[tuple[str, str]] | None:
    """Each refusal with the beginning of its statement; None if the server's log cannot be read."""
    logs = [lines_of(path) for path in log_files(place, process) if os.path.isfile(path)]
    if not logs and (journal := in_journal(process)) is not None:
        logs = [journal]
    found = []
    for lines in logs:
        for line, following in zip(lines, [*lines[1:], ""], strict=False):
            if refusal := REFUSAL.search(line):
                statement = following.partition("STATEMENT:  ")[2]
                found.append((LEASE.sub("of a lease", refusal[1]), without_values(statement)))
    return found if logs else None
