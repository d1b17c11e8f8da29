"""Reads a Git repository. A restored one has the same commits in other files."""

import glob
import os

from place import Json, Place
from rows import checksums, digest


def is_repository(names: set[str]) -> bool:
    return names >= {"HEAD", "objects", "refs"}


def read(place: Place, item: Json, path: str) -> None:
    git = ["git", f"--git-dir={path}"]
    with place.reading(item):
        commits = list(place.lines([*git, "rev-list", "--branches", "--tags"]))
        references = place.ask(*git, "for-each-ref", "--format=has %(refname)", "refs/heads", "refs/tags")
        settings: dict[str, str] = {}
        for entry in filter(None, place.ask("git", "config", f"--file={path}/config", "--list", "--null").split("\0")):
            name, _, value = entry.partition("\n")
            # The middle of a name can be a URL with a password. What git sets for a new repository describes the disk.
            name = name if "@" not in name else name.partition(".")[0]
            if name not in ("core.filemode", "core.ignorecase", "core.precomposeunicode", "core.logallrefupdates"):
                settings[f"setting {name}"] = digest((settings.get(f"setting {name}", "") + value).encode())
        item |= checksums(place, len(commits), commits)
        item |= {"states": sorted(references.splitlines()), "parts": settings | hooks(path)}


def hooks(path: str) -> dict[str, str]:
    """The digests of the hooks that git would run."""
    found = {}
    for name in glob.glob("**", root_dir=f"{path}/hooks", recursive=True):
        hook = f"{path}/hooks/{name}"
        if os.path.isfile(hook) and os.stat(hook).st_mode & 0o111 and not name.endswith(".sample"):
            with open(hook, "rb") as file:
                found[f"hook {name}"] = digest(file.read())
    return found
