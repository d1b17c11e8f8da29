#!/usr/bin/env python3
"""bench-commits.py RELEASE [ROUNDS]: times three harmless commits in a row, with a release and with this checkout.

The lab is Tests/verdicts/office. The two programs take turns, and each turn has commits that no cache has seen. As in a
real history, the three follow an earlier commit, and find in the cache what that one has left. The lab of the earlier
commit is built beforehand. The release is built once, in .build/release-COMMIT.
"""

import os
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
import uuid
from pathlib import Path

TOP = Path(__file__).resolve().parents[1]
# Each commit appends a text to a file: two migrations, a setting of nginx, and a new release of the app.
COMMITS = [
    ("migrations/002.sql", "create index on invoices (customer); -- {}\n"),
    ("migrations/003.sql", "create index on invoices (customer, id); -- {}\n"),
    ("files/site.conf", "client_max_body_size 20m; # {}\n"),
    ("templates/app.py", "# {}\n"),
]
GIT = ["git", "-c", "user.name=bench", "-c", "user.email=bench@example.org"]


def program_of(release: str) -> Path:
    known = [line.split()[:2] for line in (TOP / "Scripts/releases.txt").read_text().splitlines()]
    commit = next((commit for commit, version in reversed(known) if release in (commit, version)), None)
    if commit is None:
        sys.exit(f"bench: error: {release} is no release; Scripts/releases.txt lists them")
    folder = TOP / f".build/release-{commit}"
    if not (folder / ".build/debug/drillctl").exists():
        print(f"bench: building {release}, which takes some minutes", file=sys.stderr)
        if not folder.exists():
            subprocess.run(["git", "clone", "--quiet", "--shared", "--no-checkout", TOP, folder], check=True)
        subprocess.run(["git", "checkout", "--quiet", commit], cwd=folder, check=True)
        build = ["swift", "build", "--build-system", "native", "--quiet"]
        subprocess.run(build, cwd=folder, env=os.environ | {"DRILLS_ONLY": "1"}, check=True)
    return folder / ".build/debug/drillctl"


def run(command: list[str], project: Path) -> str:
    """Runs a command as an operator would, and not as CI does."""
    variables = {name: value for name, value in os.environ.items() if name not in ("CI", "DRILL_PROFILE")}
    variables["XDG_CONFIG_HOME"] = str(project.parent)
    ended = subprocess.run(
        command, cwd=project, env=variables, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
    )
    if ended.returncode != 0:
        sys.exit(f"{ended.stdout}bench: error: `{' '.join(command)}` exited with {ended.returncode}")
    return ended.stdout


def commit_all(project: Path) -> None:
    run([*GIT, "add", "--all"], project)
    run([*GIT, "commit", "--quiet", "--message=Bench"], project)


def stop_next_base(printed: str) -> None:
    """The build for a further commit must not slow the next turn."""
    for pid in re.findall(r"process (\d+) builds", printed):
        subprocess.run(["kill", pid], stderr=subprocess.DEVNULL)
        while Path(f"/proc/{pid}/cwd").exists():
            time.sleep(0.2)


def turn(program: Path) -> list[float]:
    """The seconds from each `apply` to its end."""
    with tempfile.TemporaryDirectory() as folder:
        project = Path(shutil.copytree(TOP / "Tests/verdicts/office", f"{folder}/office"))
        with open(project / "site.yml", "a") as play:
            play.write(f"# {uuid.uuid4()}\n")
        run([*GIT, "init", "--quiet"], project)
        commit_all(project)
        run([str(program), "checkpoint"], project)
        seconds = []
        for path, text in COMMITS:
            with open(project / path, "a") as file:
                file.write(text.format(uuid.uuid4()))
            began = time.monotonic()
            printed = run([str(program), "apply"], project)
            seconds.append(time.monotonic() - began)
            commit_all(project)
        stop_next_base(printed)
        return seconds


def main(release: str, rounds: str = "2") -> None:
    programs = {release: program_of(release), "this checkout": TOP / ".build/debug/drillctl"}
    totals: dict[str, list[float]] = {name: [] for name in programs}
    print("| program | earlier commit | first | second | third | the three |\n|---|---|---|---|---|---|", flush=True)
    for _ in range(int(rounds)):
        for name, program in programs.items():
            seconds = turn(program)
            total = sum(seconds[1:])
            totals[name].append(total)
            print(f"| {name} | " + " | ".join(f"{one:.0f} s" for one in [*seconds, total]) + " |", flush=True)
    old, new = map(statistics.median, totals.values())
    print(f"\nThree commits take {new / old:.2f} times as long as with {release}.")


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    main(*sys.argv[1:])
