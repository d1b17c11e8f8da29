"""Git's side of the VM's copy of a repository, which must give the answers that git gives on the Mac."""

import hashlib
import os
import shlex
import subprocess
from pathlib import Path

from wire import encode_list, load_table, read_list, read_text, save_table

# The only branch whose new commits go back to the Mac.
EVIDENCE_BRANCH = "refs/heads/drill-evidence"
CLEAN_FILTER = Path(__file__).resolve().parent / "clean.sh"


class History:
    def __init__(self, root: Path) -> None:
        self.root = root
        self.folder = root / ".git"
        self.state = self.folder / "mac"

    def git(self, *arguments: str, given: str = "") -> str:
        command = ["git", *arguments]
        return subprocess.run(command, cwd=self.root, input=given, stdout=subprocess.PIPE, text=True, check=True).stdout

    def join_worktrees(self, worktrees: list[str]) -> None:
        """Shares the history of the first of the Mac's worktrees, as gitrepository-layout(5) describes.

        Unlike after `git worktree add`, `.git` stays a folder, because it holds the state of the exchange.
        """
        if worktrees and worktrees[0] != str(self.root):
            common = Path(worktrees[0], ".git")
            (self.folder / "commondir").write_text(f"{common}\n")
            (self.folder / "gitdir").write_text(f"{self.folder}\n")
            entry = common / "worktrees" / hashlib.sha256(bytes(self.root)).hexdigest()
            entry.parent.mkdir(exist_ok=True)
            if not entry.is_symlink():
                entry.symlink_to(self.folder)
            return
        (self.folder / "commondir").unlink(missing_ok=True)
        for entry in self.folder.glob("worktrees/*"):
            if entry.is_symlink() and str(entry.readlink().parent) not in worktrees:
                entry.unlink()

    def receive(self, update: Path, digests: dict[str, str]) -> None:
        """Takes what `write_history` in ../history.sh wrote. `digests` are those of the working tree's files."""
        (self.folder / "shallow").unlink(missing_ok=True)
        if (update / "shallow").exists():
            (update / "shallow").replace(self.folder / "shallow")
        with (update / "history.pack").open("rb") as pack:
            subprocess.run(
                ["git", "index-pack", "--stdin"], cwd=self.root, stdin=pack, stdout=subprocess.DEVNULL, check=True
            )
        if self._is_main():
            self._receive_refs(update)
            self._receive_settings(update)
        branch, commit = read_text(update / "branch").strip(), read_text(update / "commit").strip()
        if branch:
            self.git("symbolic-ref", "HEAD", branch)
        else:
            self.git("update-ref", "--no-deref", "HEAD", commit)
        self.git("read-tree", *(["--reset", commit] if commit else ["--empty"]))
        self._imitate_filters(update, digests)

        # Missing from the index, an edited submodule makes the tree count as edited, as it does on the Mac.
        if edited := read_list(self.state / "offer/edited-submodules"):
            self.git("update-index", "--force-remove", "--", *edited)

    def bundle_evidence(self, bundle: Path) -> bool:
        """Writes the commits of the evidence branch that the Mac lacks, if there are any."""
        tip = self._new_evidence() if self._is_main() else None
        save_table(self.state / "bundled", {EVIDENCE_BRANCH: tip} if tip else {})
        if tip:
            others = "".join(f"^{commit}\n" for commit in load_table(self.state / "refs").values())
            self.git("bundle", "create", "--quiet", str(bundle), EVIDENCE_BRANCH, "--stdin", given=others)
        return bool(tip)

    def confirm(self) -> None:
        """Notes that the Mac has the last bundle."""
        save_table(self.state / "refs", load_table(self.state / "refs") | load_table(self.state / "bundled"))

    def _is_main(self) -> bool:
        return not (self.folder / "commondir").exists()

    def _new_evidence(self) -> str | None:
        tip = self.git("for-each-ref", "--format=%(objectname)", EVIDENCE_BRANCH).strip()
        return tip if tip and tip not in load_table(self.state / "refs").values() else None

    def _receive_refs(self, update: Path) -> None:
        listed = [line.split(" ") for line in read_text(update / "refs").splitlines()]
        refs = {name: tip for tip, name, _ in listed}
        # A command that runs beside this one may have committed evidence just now.
        kept = {EVIDENCE_BRANCH} if self._new_evidence() else set()
        gone = set(self.git("for-each-ref", "--format=%(refname)").splitlines()) - refs.keys() - kept
        # Two transactions, because a branch `a/b` cannot be created in the one that deletes `a`.
        if gone:
            self.git("update-ref", "--no-deref", "--stdin", given="".join(f"delete {name}\n" for name in gone))
        moves = "".join(f"update {name} {tip}\n" for tip, name, target in listed if not target and name not in kept)
        self.git("update-ref", "--no-deref", "--stdin", given=moves)
        for _, name, target in listed:
            if target:
                self.git("symbolic-ref", name, target)
        save_table(self.state / "refs", refs)

    def _receive_settings(self, update: Path) -> None:
        draft = update / "config"
        draft.touch()
        for line in read_text(update / "settings").splitlines():
            name, _, value = line.partition(" ")
            self.git("config", "--file", str(draft), "--add", name, value)
        draft.replace(self.state / "config")
        self.git("config", "include.path", "mac/config")

    def _imitate_filters(self, update: Path, digests: dict[str, str]) -> None:
        """Puts clean.sh in the place of filters such as Git LFS, and lists the files that are unedited on the Mac."""
        # Git does not look at a file that has another mark than `H`.
        unmarked = {entry[2:] for entry in read_list(update / "filtered") if entry.startswith("H ")}
        unedited = unmarked.intersection(digests).difference(read_list(update / "edited"))
        (self.state / "unedited").write_bytes(encode_list(f"{digests[path]} {path}" for path in unedited))
        if unedited:
            attributes = self.git("check-attr", "--stdin", "-z", "filter", given=os.fsdecode(encode_list(unedited)))
            for name in set(attributes.split("\0")[2::3]):
                self.git("config", f"filter.{name}.clean", f"sh {shlex.quote(str(CLEAN_FILTER))} %f")
            self.git("update-index", "-q", "--refresh")
