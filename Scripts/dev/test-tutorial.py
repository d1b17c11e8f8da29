#!/usr/bin/env python3
"""test-tutorial.py PREFIX [--debian RELEASE]: follows the tutorial in an empty folder, with the drillctl in PREFIX.

Its `sh` blocks are run in one shell, and its `diff` blocks are applied to the files that they name. The lines of its
`text` blocks must be printed, in their order; an ellipsis stands for any text. With --debian, the machines
are of that release.
"""

import os
import re
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

TUTORIAL = Path(__file__).resolve().parents[2] / "Examples/TUTORIAL.md"
BLOCK = re.compile(r"^```(sh|diff|text)(?: (\S+))?\n(.*?)^```", re.DOTALL | re.MULTILINE)


def apply(diff: str, file: Path) -> None:
    text = file.read_text()
    for hunk in diff.split("@@\n"):
        old, new = ("\n".join(line[1:] for line in hunk.splitlines() if line.startswith(sign)) for sign in "-+")
        if text.count(old) != 1:
            sys.exit(f"tutorial: {file} has this {text.count(old)} times, and not once:\n{old}")
        text = text.replace(old, new)
    file.write_text(text)


def follow(prefix: str, release: str | None = None) -> None:
    script = ["set -euo pipefail", "trap 'kill $(jobs -p) 2>/dev/null || true; drillctl down --all' EXIT"]
    expected: list[str] = []
    text = TUTORIAL.read_text()
    if release:
        changes = f"/^  debian:/d; s/bookworm/{release}/; s/^image:.*/&\\n  debian: {release}/"
        edit = f"sed -i '{changes}' drills/sandbox/profile.yml drills/sandbox/parity.yml"
        text = text.replace("\ndrillctl init\n", f"\ndrillctl init\n{edit}\n")
    for kind, file, body in BLOCK.findall(text):
        if kind == "text":
            expected += body.splitlines()
        else:
            script.append(body if kind == "sh" else shlex.join([sys.executable, os.path.abspath(__file__), file, body]))
    # In CI no failed build is kept.
    unset = ("CI", "DRILL_PROFILE", "DRILL_ROOT", "DRILL_KEY", "DRILL_EVIDENCE")
    environment = {name: value for name, value in os.environ.items() if name not in unset}
    environment |= {"SOURCE": f"{prefix}/share/recovery-drills", "PATH": f"{prefix}/bin:{os.environ['PATH']}"}
    environment["DRILL_SPARE"] = "0"
    for role in ("AUTHOR", "COMMITTER"):
        environment |= {f"GIT_{role}_NAME": "tutorial", f"GIT_{role}_EMAIL": "tutorial@example.org"}
    with (
        tempfile.TemporaryDirectory() as folder,
        # The reader has no other lab, and those of this host must not be ended.
        tempfile.TemporaryDirectory(dir="/var/tmp") as runs,
        subprocess.Popen(
            ["bash", "-c", "\n".join(script)],
            cwd=folder,
            # The key that `init` makes must not become this user's own.
            env=environment | {"DRILL_RUNS": runs, "XDG_CONFIG_HOME": f"{folder}/config"},
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        ) as shell,
    ):
        for line in shell.stdout or []:
            print(line, end="", flush=True)
            if expected and re.search(".*".join(map(re.escape, expected[0].split("…"))), line):
                del expected[0]
    if shell.returncode != 0:
        sys.exit(f"tutorial: a command exited with {shell.returncode}")
    if expected:
        sys.exit(f"tutorial: this was not printed: {expected[0]}")
    print("tutorial: followed to its end")


if __name__ == "__main__":
    match sys.argv[1:]:
        case [installed]:
            follow(os.path.abspath(installed))
        case [installed, "--debian", debian]:
            follow(os.path.abspath(installed), debian)
        case [edited, hunks]:
            apply(hunks, Path(edited))
        case _:
            sys.exit(__doc__)
