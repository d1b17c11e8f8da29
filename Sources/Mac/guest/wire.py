"""The forms in which the Mac's scripts send data: tar archives of lists, whose entries each end with a NUL."""

import json
import os
import shutil
import subprocess
from collections.abc import Iterable
from pathlib import Path


def unpack(folder: Path, archive: Path | str = "-") -> None:
    """Replaces a folder's contents by an archive's, with the present time: a build must see each file as new."""
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    options = ["--touch", "--no-same-owner", "--warning=no-unknown-keyword"]
    subprocess.run(["tar", "--extract", "--file", archive, "--directory", folder, *options], check=True)


def read_text(file: Path) -> str:
    """The text of a file, which the Mac may leave out if it is empty."""
    return os.fsdecode(file.read_bytes()) if file.exists() else ""


def read_list(file: Path) -> list[str]:
    return read_text(file).split("\0")[:-1]


def encode_list(entries: Iterable[str]) -> bytes:
    return b"".join(os.fsencode(entry) + b"\0" for entry in entries)


def load_table(file: Path) -> dict[str, str]:
    return dict(json.loads(read_text(file) or "{}"))


def save_table(file: Path, table: dict[str, str]) -> None:
    """Keeps a part of the exchange's state. The file is never seen half written."""
    draft = file.with_suffix(".new")
    draft.write_text(json.dumps(table))
    draft.replace(file)
