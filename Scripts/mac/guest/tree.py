"""The VM's copy of a repository of the Mac's; ../tree.sh is the other side.

For each file, the copy remembers the fingerprint on which both sides last agreed. Whichever side differs from it has
changed the file. So a second command can update the copy while a drill writes evidence to it.
"""

import hashlib
import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from wire import encode_list, read_list, read_text, unpack

# What builds and tests leave in a tree is of no use on the Mac.
BUILD_PRODUCTS = {".git", ".build", ".swiftpm", "Package.resolved", "__pycache__", ".mypy_cache", ".ruff_cache"}
# The only file whose removal is repeated on the Mac, for `drillctl use --forget`. Any other one is sent again.
CHOSEN_PROFILE = ".drill-profile"
# The only branch whose new commits go back to the Mac.
EVIDENCE_BRANCH = "refs/heads/drill-evidence"


def fingerprint(file: Path) -> str:
    """A file's SHA-256, `link:` and a link's target, or nothing if there is neither."""
    if file.is_symlink():
        return f"link:{os.readlink(file)}"
    if not file.is_file():
        return ""
    with file.open("rb") as contents:
        return hashlib.file_digest(contents, "sha256").hexdigest()


class Tree:
    """A working tree with git's history, and the state of its exchange with the Mac in `.git/mac`."""

    def __init__(self, root: str) -> None:
        self.root = Path(root).absolute()
        self.state = self.root / ".git/mac"
        self.agreed: dict[str, str] = json.loads(read_text(self.state / "agreed") or "{}")

    def compare(self) -> None:
        """Reads the Mac's offer. Prints the tips of the history that is here, then the files that the Mac must send."""
        if not self.state.exists():
            self._create()
        unpack(self.state / "offer")
        tips = self._git("for-each-ref", "--format=%(objectname)")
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
            self._save("agreed", self.agreed)
        self._receive_history(update)
        shutil.rmtree(update)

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
        if CHOSEN_PROFILE in self.agreed and not (self.root / CHOSEN_PROFILE).exists():
            changed[CHOSEN_PROFILE] = ""
        self._save("collected", changed)
        if self._bundle_evidence(outgoing / "evidence.bundle") or changed:
            changes = (word for path, after in changed.items() for word in (path, self.agreed.get(path, ""), after))
            (outgoing / "changes").write_bytes(encode_list(changes))
            subprocess.run(["tar", "--create", "--file", "-", "--directory", outgoing, "."], check=True)
        shutil.rmtree(outgoing)

    def confirm(self) -> None:
        """Notes that the Mac has what `collect` last sent."""
        agreed = self.agreed | json.loads(read_text(self.state / "collected"))
        self._save("agreed", {path: known for path, known in agreed.items() if known})
        self._save("refs", json.loads(read_text(self.state / "refs") or "{}") | self._load_bundled())

    def _load_bundled(self) -> dict[str, str]:
        return dict(json.loads(read_text(self.state / "bundled") or "{}"))

    def _bundle_evidence(self, bundle: Path) -> bool:
        """Writes the commits of the evidence branch that the Mac lacks, if there are any."""
        known = json.loads(read_text(self.state / "refs") or "{}")
        tip = self._git("for-each-ref", "--format=%(objectname)", EVIDENCE_BRANCH).strip()
        is_new = bool(tip) and tip not in known.values()
        self._save("bundled", {EVIDENCE_BRANCH: tip} if is_new else {})
        if is_new:
            others = "".join(f"^{commit}\n" for commit in known.values())
            self._git("bundle", "create", "--quiet", str(bundle), EVIDENCE_BRANCH, "--stdin", given=others)
        return is_new

    def _create(self) -> None:
        # The copy has the path that the repository has on the Mac, so the paths that commands print are right there.
        try:
            self.root.mkdir(parents=True, exist_ok=True)
        except PermissionError:
            subprocess.run(["sudo", "mkdir", "-p", self.root], check=True)
        if not os.access(self.root, os.W_OK):
            subprocess.run(["sudo", "chown", f"{os.getuid()}:{os.getgid()}", self.root], check=True)
        self._git("init", "--quiet")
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

    def _receive_history(self, update: Path) -> None:
        git = self.root / ".git"
        (git / "shallow").unlink(missing_ok=True)
        if (update / "shallow").exists():
            (update / "shallow").replace(git / "shallow")
        with (update / "history.pack").open("rb") as pack:
            subprocess.run(
                ["git", "index-pack", "--stdin"], cwd=self.root, stdin=pack, stdout=subprocess.DEVNULL, check=True
            )

        refs = {name: tip for tip, name in map(str.split, read_text(update / "refs").splitlines())}
        gone = set(self._git("for-each-ref", "--format=%(refname)").splitlines()) - refs.keys()
        # Two transactions, because a branch `a/b` cannot be created in the one that deletes `a`.
        if gone:
            self._git("update-ref", "--stdin", given="".join(f"delete {name}\n" for name in gone))
        self._git("update-ref", "--stdin", given="".join(f"update {name} {tip}\n" for name, tip in refs.items()))
        self._save("refs", refs)
        branch, commit = read_text(update / "branch").strip(), read_text(update / "commit").strip()
        if branch:
            self._git("symbolic-ref", "HEAD", branch)
        else:
            self._git("update-ref", "--no-deref", "HEAD", commit)
        self._git("read-tree", *(["--reset", commit] if commit else ["--empty"]))

        # Missing from the index, an edited submodule makes the tree count as edited, as it does on the Mac.
        if edited := read_list(self.state / "offer/edited-submodules"):
            self._git("update-index", "--force-remove", "--", *edited)

    def _git(self, *arguments: str, given: str = "") -> str:
        command = ["git", *arguments]
        return subprocess.run(command, cwd=self.root, input=given, stdout=subprocess.PIPE, text=True, check=True).stdout

    def _save(self, name: str, fingerprints: dict[str, str]) -> None:
        draft = self.state / f"{name}.new"
        draft.write_text(json.dumps(fingerprints))
        draft.replace(self.state / name)
