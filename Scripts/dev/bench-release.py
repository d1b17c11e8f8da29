#!/usr/bin/env python3
"""bench-release.py RELEASE ROUNDS FILTER: times what an operator waits for, with a release and with this checkout.

The two take turns. FILTER is a regular expression that chooses among `first`, `charts`, `image` and `commits`. Each
row is printed as soon as it is measured. The release is built in .build/release-COMMIT. For `first`,
.build/bench-first-COMMIT.log shows where the time went.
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
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

TOP = Path(__file__).resolve().parents[2]
# Each commit appends a text to a file: two migrations, a setting of nginx, and a new release of the app.
COMMITS = [
    ("migrations/002.sql", "create index on invoices (customer); -- {}\n"),
    ("migrations/003.sql", "create index on invoices (customer, id); -- {}\n"),
    ("files/site.conf", "client_max_body_size 20m; # {}\n"),
    ("templates/app.py", "# {}\n"),
]
CHARTS = ["ok-tag", "ok-config", "ok-route"]
GIT = ["git", "-c", "user.name=bench", "-c", "user.email=bench@example.org"]


def commit_of(release: str) -> str:
    known = [line.split()[:2] for line in (TOP / "Scripts/releases.txt").read_text().splitlines()]
    commit = next((commit for commit, version in reversed(known) if release in (commit, version)), None)
    return commit or sys.exit(f"bench: error: {release} is no release; Scripts/releases.txt lists them")


def clone(commit: str, folder: Path) -> None:
    shutil.rmtree(folder, ignore_errors=True)
    run(["git", "clone", "--quiet", "--shared", "--no-checkout", str(TOP), str(folder)], TOP)
    run(["git", "checkout", "--quiet", commit], folder)


def folder_of(commit: str) -> Path:
    return TOP / f".build/release-{commit}"


def program_of(commit: str) -> str:
    folder = TOP if commit == "HEAD" else folder_of(commit)
    if not (folder / ".build/debug/drillctl").exists():
        print(f"bench: building {commit}, which takes some minutes", file=sys.stderr)
        clone(commit, folder)
        run(["swift", "build", "--build-system", "native", "--quiet"], folder, DRILLS_ONLY="1")
    return str(folder / ".build/debug/drillctl")


def timed_lines(command: list[str], folder: Path, **more: str) -> list[tuple[float, str]]:
    """Runs a command as an operator would, and not as CI or make does. Returns each line with its second."""
    own = ("CI", "DRILL_PROFILE", "DRILLS_ONLY", "FILTER", "MAKEFLAGS", "MAKELEVEL")
    variables = {name: value for name, value in os.environ.items() if name not in own}
    variables |= {"XDG_CONFIG_HOME": str(TOP / ".build/bench")} | more
    began = time.monotonic()
    with subprocess.Popen(
        command, cwd=folder, env=variables, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
    ) as process:
        lines = [(time.monotonic() - began, line) for line in process.stdout or []]
    if process.returncode != 0:
        printed = "".join(line for _, line in lines)
        sys.exit(f"{printed}bench: error: `{' '.join(command)}` exited with {process.returncode}")
    return lines


def run(command: list[str], folder: Path, **more: str) -> str:
    return "".join(line for _, line in timed_lines(command, folder, **more))


def seconds_of(command: list[str], folder: Path, **more: str) -> float:
    began = time.monotonic()
    run(command, folder, **more)
    return time.monotonic() - began


def commit_all(project: Path) -> None:
    run([*GIT, "add", "--all"], project)
    run([*GIT, "commit", "--quiet", "--message=Bench"], project)


def stop_next_base(printed: str) -> None:
    """The build for a further commit must not slow the next turn."""
    for pid in re.findall(r"process (\d+) builds", printed):
        subprocess.run(["kill", pid], stderr=subprocess.DEVNULL)
        while Path(f"/proc/{pid}/cwd").exists():
            time.sleep(0.2)


def first_command(commit: str) -> list[float]:
    """What `make first-drill` runs, in a new clone and with an empty cache. Older releases lack that target."""
    with tempfile.TemporaryDirectory(dir="/var/tmp") as scratch:
        # The later measurements need the release's program.
        folder = Path(scratch, "clone") if commit == "HEAD" else folder_of(commit)
        clone(commit, folder)
        command = ["make", "drill", "PROFILE=cluster", "FILTER=VaultSeal"]
        lines = timed_lines(command, folder, DRILL_CACHE=f"{scratch}/cache", CI="true")
    (TOP / f".build/bench-first-{commit}.log").write_text("".join(f"{at:4.0f} s  {line}" for at, line in lines))
    return [next(at for at, line in lines if re.match(r"VaultSeal / .*: passed", line)), lines[-1][0]]


def seconds_of_change(name: str, project: str, commit: str) -> float:
    program = program_of(commit)
    helper = [sys.executable, "-B", str(TOP / f"Tests/Labs/verdicts/{project}_project.py"), name]
    printed = run(helper, TOP, PYTHONPATH=str(TOP / "Tests/Labs/gitops"), DRILLCTL=program)
    return seconds_of([program, "apply"], Path(printed.splitlines()[-1]), CI="true")


def everyday_charts(commit: str) -> list[float]:
    """Each change alone, after an `apply` that has put all that concerns the base into the cache."""
    return [seconds_of_change(name, "charts", commit) for name in [CHARTS[-1], *CHARTS]][1:]


def new_image(commit: str) -> list[float]:
    """A new tag in a chart, and a new page in an image; the first round fills the cache."""
    changes = [("ok-tag", "charts"), ("ok-page", "releases")]
    return [seconds_of_change(name, project, commit) for name, project in changes * 2][2:]


def three_commits(commit: str) -> list[float]:
    """As in a real history, they follow an earlier commit, and find in the cache what that one has left."""
    program, seconds = program_of(commit), []
    with tempfile.TemporaryDirectory() as folder:
        project = Path(shutil.copytree(TOP / "Tests/Labs/verdicts/office", f"{folder}/office"))
        with open(project / "site.yml", "a") as play:
            play.write(f"# {uuid.uuid4()}\n")
        run([*GIT, "init", "--quiet"], project)
        commit_all(project)
        run([program, "checkpoint"], project)
        for path, text in COMMITS:
            with open(project / path, "a") as file:
                file.write(text.format(uuid.uuid4()))
            began = time.monotonic()
            printed = run([program, "apply"], project)
            seconds.append(time.monotonic() - began)
            commit_all(project)
        stop_next_base(printed)
    return seconds[1:]


class Measurement(NamedTuple):
    columns: list[str]
    turn: Callable[[str], list[float]]


MEASUREMENTS = {
    "first": Measurement(["first verdict", "whole command"], first_command),
    "charts": Measurement(CHARTS, everyday_charts),
    "image": Measurement(["ok-tag", "ok-page"], new_image),
    "commits": Measurement(["first commit", "second commit", "third commit"], three_commits),
}


def print_row(*cells: str) -> None:
    print(f"| {' | '.join(cells)} |", flush=True)


def compare(measurement: Measurement, release: str, rounds: int) -> None:
    commits = {release: commit_of(release), "this checkout": "HEAD"}
    rows: dict[str, list[list[float]]] = {name: [] for name in commits}
    print_row("program", *measurement.columns)
    print_row(*["---"] * (1 + len(measurement.columns)))
    for _ in range(rounds):
        for name, commit in commits.items():
            seconds = measurement.turn(commit)
            rows[name].append(seconds)
            print_row(name, *(f"{one:.0f} s" for one in seconds))
    old, new = (map(statistics.median, zip(*turns, strict=True)) for turns in rows.values())
    print_row("ratio of the medians", *(f"{own / other:.2f}" for own, other in zip(new, old, strict=True)))
    print(flush=True)


def main(release: str, rounds: str, pattern: str) -> None:
    chosen = [one for name, one in MEASUREMENTS.items() if re.search(pattern, name)]
    if not chosen:
        sys.exit(f"bench: error: FILTER='{pattern}' matches none of these: {', '.join(MEASUREMENTS)}")
    for measurement in chosen:
        compare(measurement, release, int(rounds))


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    try:
        main(*sys.argv[1:])
    except KeyboardInterrupt:
        sys.exit("bench: stopped; the rows above are complete")
