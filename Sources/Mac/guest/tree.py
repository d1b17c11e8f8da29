"""The VM's copy of a repository of the Mac's; ../tree.sh is the other side.

For each file, the copy remembers the fingerprint on which both sides last agreed. Whichever side differs from it has
changed the file. So a second command can update the copy while a drill writes evidence to it.
"""

import hashlib
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from history import History
from wire import encode_list, load_table, read_list, read_text, save_table, unpack

# What builds and tests leave in a tree is of no use on the Mac.
BUILD_PRODUCTS = {".git", ".build", ".swiftpm", "Package.resolved", "__pycache__", ".mypy_cache", ".ruff_cache"}
# The only files whose removal is repeated on the Mac, for `drillctl use --forget`. Any other one is sent again.
CHOSEN_PROFILES = [".drill-profile", "drills/.drill-profile"]


def fingerprint(file: Path) -> str:
    """A file's SHA-256, `link:` and a link's target, or nothing if there is neither."""
    if file.is_symlink():
        return f"link:{os.readlink(file)}"
    if not file.is_file():
        return ""
    with file.open("rb") as contents:
        return hashlib.file_digest(contents, "sha256").hexdigest()


def make_folder(folder: Path) -> None:
    """A copy has the path that its repository has on the Mac, so the paths that commands print are right there."""
    try:
        folder.mkdir(parents=True, exist_ok=True)
    except PermissionError:
        subprocess.run(["sudo", "mkdir", "-p", folder], check=True)
    if not os.access(folder, os.W_OK):
        subprocess.run(["sudo", "chown", f"{os.getuid()}:{os.getgid()}", folder], check=True)


def forget(written: str) -> None:
    """Removes the copy or the alias at a path at which the Mac no longer has a repository."""
    path = Path(written).expanduser()
    if (path / ".git/mac").exists():
        make_folder(path.parent)
        if path.is_symlink():
            path.unlink()
        else:
            shutil.rmtree(path)


def alias(written: str, folder: str) -> None:
    """Makes a path lead to the same folder as on the Mac, where it may have a `~`, a link or other capitals."""
    path = Path(written).expanduser()
    if path.resolve() != Path(folder):
        forget(written)
        make_folder(path.parent)
        path.unlink(missing_ok=True)
        path.symlink_to(folder)


class Tree:
    """A working tree with git's history, and the state of its exchange with the Mac in `.git/mac`."""

    def __init__(self, root: str) -> None:
        self.root = Path(root).absolute()
        if self.root.is_symlink():
            self.root.unlink()  # An alias, in whose place the Mac now has a repository.
        self.state = self.root / ".git/mac"
        self.agreed = load_table(self.state / "agreed")
        self.history = History(self.root)

    def compare(self) -> None:
        """Reads the Mac's offer. Prints the tips of the history that is here, then the files that the Mac must send."""
        if not self.state.exists():
            self._create()
        unpack(self.state / "offer")
        self.history.join_worktrees(read_text(self.state / "offer/worktrees").splitlines())
        tips = self.history.git("for-each-ref", "--format=%(objectname)")
        wanted = [f"./{path}" for path, offered in self._offered_files().items() if self._lacks(path, offered)]
        sys.stdout.buffer.write(encode_list([tips, *wanted]))

    def receive(self) -> None:
        """Reads the files and commits that `compare` asked for. Other files keep their times, so builds stay short."""
        update = self.state / "update"
        unpack(update)
        if (update / "files.tar").exists():
            unpack(update / "files", update / "files.tar")
        files = self._offered_files()
        pairs = read_list(self.state / "offer/links")
        links = dict(zip(pairs[::2], pairs[1::2], strict=True))
        programs = set(read_list(self.state / "offer/programs"))

        try:
            for path in self.agreed.keys() - files.keys() - links.keys():
                self._remove(path)
            for path, target in links.items():
                if self._lacks(path, f"link:{target}"):
                    (update / "link").symlink_to(target)
                    self._place(update / "link", path)
            for path in files:
                if (update / "files" / path).exists():
                    self._place(update / "files" / path, path)
                self._set_executable(path, path in programs)
        finally:
            save_table(self.state / "agreed", self.agreed)
        self.history.receive(update, files)
        shutil.rmtree(update)

    def take_saves(self, paths: list[str], folder: Path) -> None:
        """Makes these paths as they are in a folder. A file that is saved unchanged still counts as a save."""
        saved = {path: fingerprint(folder / path) for path in paths}
        try:
            for path in paths:
                if not saved[path] and path in self.agreed:
                    self._remove(path)
            for path in filter(saved.get, paths):
                # The Mac may only have fetched a file that a command here has written to since.
                if saved[path] != self.agreed.get(path) or fingerprint(self.root / path) in ("", saved[path]):
                    self._place(Path(shutil.move(folder / path, self.state / "saved")), path)
        finally:
            save_table(self.state / "agreed", self.agreed)

    def collect(self) -> None:
        """Prints an archive of what was written here, or nothing. Its list `changes` has path, before and after."""
        if not self.state.exists():
            return
        outgoing = self.state / "outgoing"
        shutil.rmtree(outgoing, ignore_errors=True)
        outgoing.mkdir()
        changed: dict[str, str] = {}
        for path in self._walk(self.root):
            copy = outgoing / "files" / path
            try:
                if fingerprint(self.root / path) in ("", self.agreed.get(path)):
                    continue
                copy.parent.mkdir(parents=True, exist_ok=True)
                shutil.copy(self.root / path, copy, follow_symlinks=False)
            except FileNotFoundError:
                continue  # A temporary file of a command that still runs.
            # The copy's, since that command may go on writing.
            changed[path] = fingerprint(copy)
        for path in CHOSEN_PROFILES:
            if path in self.agreed and not (self.root / path).exists():
                changed[path] = ""
        save_table(self.state / "collected", changed)
        if self.history.bundle_evidence(outgoing / "evidence.bundle") or changed:
            changes = (word for path, after in changed.items() for word in (path, self.agreed.get(path, ""), after))
            (outgoing / "changes").write_bytes(encode_list(changes))
            subprocess.run(["tar", "--create", "--file", "-", "--directory", outgoing, "."], check=True)
        shutil.rmtree(outgoing)

    def confirm(self) -> None:
        """Notes that the Mac has what `collect` last sent."""
        agreed = self.agreed | load_table(self.state / "collected")
        save_table(self.state / "agreed", {path: known for path, known in agreed.items() if known})
        self.history.confirm()

    def take_decision(self) -> None:
        """Prints the word that `drillctl gate` has left for Scripts/git/prepare-push.sh, if it has left one."""
        print(read_text(self.state / "deliver"), end="")
        (self.state / "deliver").unlink(missing_ok=True)

    def _create(self) -> None:
        make_folder(self.root)
        self.history.git("init", "--quiet")
        self.state.mkdir()

    def _offered_files(self) -> dict[str, str]:
        paths = read_list(self.state / "offer/files")
        # shasum begins a line with a backslash if it has escaped the file's name.
        digests = [line.lstrip("\\")[:64] for line in read_text(self.state / "offer/digests").split("\n")[:-1]]
        return {path.removeprefix("./"): digest for path, digest in zip(paths, digests, strict=True)}

    def _lacks(self, path: str, offered: str) -> bool:
        return self.agreed.get(path) != offered or not os.path.lexists(self.root / path)

    def _place(self, source: Path, path: str) -> None:
        file = self.root / path
        file.parent.mkdir(parents=True, exist_ok=True)
        if file.is_dir() and not file.is_symlink():
            shutil.rmtree(file)
        self.agreed[path] = fingerprint(source)
        source.replace(file)

    def _set_executable(self, path: str, executable: bool) -> None:
        file = self.root / path
        mode = file.stat().st_mode
        if bool(mode & 0o100) != executable:
            file.chmod(mode | 0o111 if executable else mode & ~0o111)

    def _remove(self, path: str) -> None:
        file = self.root / path
        if fingerprint(file) != self.agreed.pop(path):
            return
        file.unlink()
        for folder in file.parents:
            if any(folder.iterdir()):
                break
            folder.rmdir()

    def _walk(self, folder: Path) -> Iterator[str]:
        try:
            entries = [entry for entry in folder.iterdir() if entry.name not in BUILD_PRODUCTS]
        except FileNotFoundError:
            return
        for entry in entries:
            if entry.is_symlink() or not entry.is_dir():
                yield str(entry.relative_to(self.root))
            elif not (entry / ".git/mac").exists():  # Another repository's copy has an exchange of its own.
                yield from self._walk(entry)
