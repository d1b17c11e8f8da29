"""The folders that belong to a machine's system. The judges read the same table, in SystemFolders.swift."""

import json
import os

with open(f"{os.path.dirname(__file__)}/system_folders.json") as table:
    TABLE: dict[str, list[str]] = json.load(table)

#: Each folder in one of these belongs to another program or person, and so is reported by itself.
SHARED = frozenset(TABLE["shared"])
#: These last only until the next boot.
OF_THE_KERNEL = frozenset(TABLE["ofKernel"])
WITHOUT_DATA = tuple(f"{folder}/" for folder in TABLE["ofKernel"] + TABLE["withoutData"])


def is_of_the_machine(path: str) -> bool:
    """Whether a container that mounts this gets a part of the machine itself, and no place for its data."""
    return path in TABLE["ofMachine"] or f"{path}/".startswith(WITHOUT_DATA)
