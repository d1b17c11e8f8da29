"""Reads a Git repository. A restored one has the same objects in other files."""

import contextlib
import glob
import os
import re
import time
from collections.abc import Iterator

import files
from place import Json, Place, Unreadable, label
from rows import checksums, digest

# What git sets for a new repository describes the disk.
OF_THE_DISK = ("core.filemode", "core.ignorecase", "core.precomposeunicode", "core.logallrefupdates")
LFS_POINTER = re.compile(rb"oid sha256:([0-9a-f]{64})$")
# In larger packs, git only checks that each file's object is there. Internals/survey.md states the limit.
MOST_BYTES = 256 << 20
# The digest of a part that is either there or not.
THERE = ""


def is_repository(names: set[str]) -> bool:
    return names >= {"HEAD", "objects", "refs"}


class Repository:
    def __init__(self, place: Place, path: str) -> None:
        self.place, self.path = place, path
        # A commit graph or a replacement would answer for an object that is gone.
        self.git = ["git", f"--git-dir={path}", "--work-tree=/", "--no-replace-objects", "-c", "core.commitGraph=false"]

    def ask(self, *arguments: str, with_errors: bool = False) -> str | None:
        """What git prints, or nothing if it refuses."""
        try:
            return self.place.ask(*["sh", "-c", 'LC_ALL=C exec "$0" "$@" 2>&1'] * with_errors, *self.git, *arguments)
        except Unreadable:
            if time.monotonic() > self.place.deadline - 1:
                raise
            return None

    def text(self, name: str) -> str:
        with contextlib.suppress(FileNotFoundError), open(f"{self.path}/{name}", errors="replace") as file:
            return file.read().strip()
        return ""

    def tips(self) -> dict[str, str]:
        """What each ref points to. The entries of the stash are only in its log."""
        listed = self.ask("for-each-ref", "--format=%(refname) %(objectname)") or ""
        found = dict(line.split(" ") for line in listed.split("\n") if line) | {"HEAD": self.text("HEAD")}
        if newest := found.pop("refs/stash", None):
            entries = [newest, *re.findall(r"(?m)^\w+ (\w+)", self.text("logs/refs/stash"))]
            found |= {f"stash {commit[:10]}": commit for commit in entries}
        return found

    def has_only_grown(self, name: str, was: str, now: str) -> bool:
        return not name.startswith("refs/tags/") and self.ask("merge-base", "--is-ancestor", was, now) is not None

    def content(self, tips: dict[str, str]) -> dict[str, str]:
        """Whether its objects are all there and undamaged, and the digests of the LFS files that they point to."""
        stash = [commit for name, commit in tips.items() if name.startswith("stash ")]
        # With --missing, git fetches nothing for a partial clone.
        walk = ["rev-list", "--all", *stash, "--objects", "--no-object-names", "--missing=print"]
        size = sum(map(os.path.getsize, glob.glob(f"{glob.escape(self.path)}/objects/pack/*.pack")))
        said = self.ask(*walk, "--quiet", *["--verify-objects"] * (size <= MOST_BYTES), with_errors=True)
        # git ends with success after it has named an object that is missing or has different content.
        is_whole = said is not None and not re.search(r"(?m)^(\?|error)", said)
        found = {"all objects that its refs reach": THERE} if is_whole else {}
        found |= {} if self.text("shallow") else {"its whole history": THERE}
        if is_whole and os.path.isdir(f"{self.path}/lfs/objects"):
            small = self.ask(*walk, "--filter=blob:limit=1024", "--filter=object:type=blob") or ""
            lines = self.place.lines([*self.git, "cat-file", "--batch"], small)
            for name in sorted({pointer[1].decode() for pointer in map(LFS_POINTER.match, lines) if pointer}):
                with contextlib.suppress(FileNotFoundError):
                    status = os.stat(file := f"{self.path}/lfs/objects/{name[:2]}/{name[2:4]}/{name}")
                    is_right = files.content(self.place, file, status) in (name[:16], None)
                    found[f"LFS object {name[:10]}"] = str(status.st_size) if is_right else "damaged"
        return found

    def settings(self) -> dict[str, str]:
        found: dict[str, str] = {}
        for entry in filter(None, (self.ask("config", f"--file={self.path}/config", "--list", "-z") or "").split("\0")):
            name, _, value = entry.partition("\n")
            # The middle of a name can be a URL with a password.
            name = name if "@" not in name else name.partition(".")[0]
            if name not in OF_THE_DISK:
                found[f"setting {name}"] = digest((found.get(f"setting {name}", "") + value).encode())
        return found

    def hooks(self) -> dict[str, str]:
        """The digests of the hooks that git would run."""
        found = {}
        for name in glob.glob("**", root_dir=f"{self.path}/hooks", recursive=True):
            hook = f"{self.path}/hooks/{name}"
            if os.path.isfile(hook) and os.stat(hook).st_mode & 0o111 and not name.endswith(".sample"):
                with open(hook, "rb") as file:
                    found[f"hook {name}"] = digest(file.read())
        return found

    def submodules(self) -> Iterator[tuple[str, "Repository"]]:
        for folder, folders, names in os.walk(f"{self.path}/modules"):
            if is_repository({*folders, *names}):
                folders[:] = {"modules"} & set(folders)
                yield folder.removeprefix(f"{self.path}/modules/"), Repository(self.place, folder)


def read(place: Place, item: Json, path: str) -> None:
    repository = Repository(place, path)
    earlier = place.earlier.get((label(item), item["within"]), {}).get("about", {})
    with place.reading(item):
        tips = repository.tips()
        try:
            commits = [line.strip() for line in place.lines([*repository.git, "rev-list", "--branches", "--tags"])]
            item |= checksums(place, len(commits), commits)
        except Unreadable:
            # One that could be read before is damaged, and its parts say how.
            if not earlier:
                raise
        owner = os.stat(path).st_uid
        kept, extra = {}, {f"the owner {files.user(owner) or owner}": THERE}
        inner = [(f" in submodule {files.shown(name)}", one, one.tips()) for name, one in repository.submodules()]
        for where, one, own in [("", repository, tips), *inner]:
            extra |= {name + where: value for name, value in one.content(own).items()}
            for name, now in own.items():
                # A ref that has only gained commits is reported with its old tip.
                was = earlier.get(name + where, now)
                kept[name + where] = was if was == now or one.has_only_grown(name, was, now) else now
        extra |= {f"the target of {name}": digest(tip.encode()) for name, tip in kept.items()}
        item["states"] = sorted(f"has {name}" for name in tips if name.startswith(("refs/heads/", "refs/tags/")))
        item |= {"about": kept, "parts": repository.settings() | repository.hooks() | extra}
