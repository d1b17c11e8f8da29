"""Reads a machine's users and groups. logins.py judges new ones, and a rebuilt machine may number them differently."""

import re

import files
from place import Json, Place
from rows import checksums, digest

FILES = re.compile(r"/etc/(passwd|group|g?shadow|sub[ug]id)")


def describe(place: Place, path: str) -> Json:
    """The keys of the item for one of these files. Not even a checksum of a password's hash is among them."""
    with open(path, errors="backslashreplace") as file:
        accounts = [line.rstrip("\n").split(":") for line in file]
    parts: dict[str, str] = {}
    states = []
    for fields in accounts:
        match path, fields:
            case "/etc/passwd", [name, _, _, number, _, home, shell] if number.isdecimal():
                values = {"primary group": files.group(int(number)) or number, "home": home, "shell": program(shell)}
                parts |= {f"the {what} of {name}": digest(ascii(value).encode()) for what, value in values.items()}
            case "/etc/group", [name, _, _, members]:
                states += [f"has {member} in group {name}" for member in members.split(",") if member]
            case "/etc/shadow", [name, password, *_] if password:
                states += [f"refuses each password for {name}" if password[0] in "!*" else f"has a password for {name}"]
    names = [fields[0].encode() for fields in accounts]
    return {"parts": parts, "states": states} | checksums(place, len(names), names)


def program(shell: str) -> str:
    """/bin is a link to /usr/bin, so a shell has two paths."""
    return (shell or "/bin/sh").removeprefix("/usr")
