#!/usr/bin/env python3
"""bench-release.py RELEASE ROUNDS FILTER: times what an operator waits for, with a release and with this checkout.

The two take turns. FILTER is a regular expression that chooses among the names of MEASUREMENTS. Each row is printed
as soon as it is measured. The release is built in .build/release-COMMIT. The files .build/bench-*.log show where the
time went.
"""

import json
import os
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import NamedTuple

TOP = Path(__file__).resolve().parents[2]
# The seconds that a person takes for an edit.
PAUSE = 180
# Each commit appends a text to a file of the shop, whose repository has its chart and its source.
COMMITS = {
    "chart": ("chart/templates/note.yaml", "{{apiVersion: v1, kind: ConfigMap, metadata: {{name: note-{}}}}}\n"),
    "page": ("app/www/index.html", "<!-- {} -->\n"),
    "migration": ("app/migrations/002.sql", "alter table orders add column if not exists note text; -- {}\n"),
    "chart again": (
        "chart/templates/note.yaml",
        "---\n{{apiVersion: v1, kind: Secret, metadata: {{name: n-{}}}}}\n",
    ),
    "script": ("app/www/cgi-bin/orders", "# {}\n"),
}
# The first starts a pod, and the second does not.
CHARTS = ["ok-tag", "ok-route"]
GAME_DAY = ["VaultSeal", "DatabaseDrop", "BadPolicy", "NodeKill"]
ONE_CASE = ["run", "VaultSeal", "--case=sealed by an operator"]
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
    return str((folder / ".build/debug/drillctl").resolve())


def timed_lines(command: list[str], folder: Path, status: int = 0, **more: str) -> list[tuple[float, str]]:
    """Runs a command as an operator would, and not as CI or make does. Returns each line with its second."""
    own = ("CI", "DRILL_PROFILE", "DRILLS_ONLY", "FILTER", "MAKEFLAGS", "MAKELEVEL")
    variables = {name: value for name, value in os.environ.items() if name not in own}
    variables |= {"XDG_CONFIG_HOME": str(TOP / ".build/bench")} | more
    began = time.monotonic()
    with subprocess.Popen(
        command, cwd=folder, env=variables, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
    ) as process:
        lines = [(time.monotonic() - began, line) for line in process.stdout or []]
    if process.returncode != status:
        printed = "".join(line for _, line in lines)
        sys.exit(f"{printed}bench: error: `{' '.join(command)}` exited with {process.returncode}")
    return lines


def run(command: list[str], folder: Path, **more: str) -> str:
    return "".join(line for _, line in timed_lines(command, folder, 0, **more))


def commit_all(project: Path) -> None:
    run([*GIT, "add", "--all"], project)
    run([*GIT, "commit", "--quiet", "--message=Bench"], project)


def log(name: str, lines: list[tuple[float, str]]) -> None:
    with open(TOP / f".build/bench-{name}.log", "a") as file:
        file.write("".join(f"{at:5.1f} s  {line}" for at, line in lines))


def first_command(command: str, commit: str) -> list[float]:
    """Runs a command of the README in a new clone, with an empty cache."""
    with tempfile.TemporaryDirectory(dir="/var/tmp") as scratch:
        folder = Path(scratch, "clone")
        clone(commit, folder)
        # `swift test` holds its output back, so the verdicts' files say when they were written.
        began = time.time()
        lines = timed_lines(["sh", "-ec", command], folder, DRILL_CACHE=f"{scratch}/cache", CI="true")
        first = min(file.stat().st_mtime for file in folder.glob("evidence/**/verdict.json")) - began
    log("first", lines)
    return [first, lines[-1][0]]


def processor_seconds() -> float:
    """Of the whole host, so that the work in the background counts."""
    user, nice, system, _idle, _waiting, *interrupts = map(int, Path("/proc/stat").read_text().split()[1:8])
    return (user + nice + system + sum(interrupts)) / os.sysconf("SC_CLK_TCK")


class Operator:
    """Edits one project, and tries each edit with one program."""

    def __init__(self, commit: str) -> None:
        self.program, self.folder = program_of(commit), TOP
        self.began = processor_seconds()
        self.end_of_pause = 0.0

    def open(self, change: str) -> None:
        """Makes the project `charts` of the tests, with one of its changes."""
        # This replaces the repositories, which the work in the background may still read.
        self.pause()
        printed = run([sys.executable, "-B", "-m", "Tests.Labs.charts", change], TOP, DRILLCTL=self.program)
        self.folder = Path(printed.splitlines()[-1])

    def append(self, path: str, text: str) -> None:
        """A text with `{}` is new each time, so that no cache has seen it."""
        with open(self.folder / path, "a") as file:
            file.write(text.format(uuid.uuid4().hex))

    def background(self) -> list[str]:
        found = subprocess.run(["pgrep", "--full", f"^{self.program} supervise"], stdout=subprocess.PIPE, text=True)
        return found.stdout.split()

    def pause(self) -> None:
        """Ends early if the program has no process left, since it then changes nothing."""
        while self.background() and time.monotonic() < self.end_of_pause:
            time.sleep(1)

    def apply(self, status: int = 0) -> tuple[float, float]:
        return self.type("apply", status=status)

    def type(self, *arguments: str, status: int = 0) -> tuple[float, float]:
        """Returns the seconds until the early answer, or else the verdict, and until the end of the command."""
        self.pause()
        began = time.monotonic()
        lines = timed_lines([self.program, *arguments], self.folder, status, DRILL_SPARE="1")
        whole = time.monotonic() - began
        self.end_of_pause = time.monotonic() + PAUSE
        log(arguments[0], lines)
        return next((at for at, line in lines if "this is no verdict yet" in line), whole), whole

    def leave(self) -> float:
        """Ends the work in the background, and returns the processor time of the turn."""
        subprocess.run([self.program, "down"], cwd=self.folder, capture_output=True)
        while self.background():
            time.sleep(1)
        return processor_seconds() - self.began

    def warm_up(self) -> None:
        """Fills the cache, as the operator's last change would have."""
        self.apply()
        self.began = processor_seconds()


def same_base(commit: str) -> list[float]:
    operator, times = Operator(commit), []
    operator.open("ok-label")
    operator.warm_up()
    for change in CHARTS:
        operator.open(change)
        times.append(operator.apply())
    early, whole = zip(*times, strict=True)
    return [*whole, early[0], operator.leave()]


def five_commits(commit: str) -> list[float]:
    operator, seconds = Operator(commit), []
    operator.open("ok-page")
    # Otherwise an earlier round has left the first base in the cache.
    operator.append(*COMMITS["page"])
    operator.warm_up()
    for path, text in COMMITS.values():
        commit_all(operator.folder)
        operator.append(path, text)
        seconds.append(operator.apply()[1])
    return [*seconds, sum(seconds), operator.leave()]


def overwritten_cell(commit: str) -> list[float]:
    operator = Operator(commit)
    operator.open("ok-page")
    operator.warm_up()
    operator.open("ok-column")
    harmless = operator.apply()[1]
    operator.open("overwrites-cell")
    return [harmless, operator.apply(status=1)[1], operator.leave()]


def edited_play(commit: str) -> list[float]:
    """A new release of the app of a small server, which its play restarts."""
    operator = Operator(commit)
    with tempfile.TemporaryDirectory() as folder:
        operator.folder = Path(shutil.copytree(TOP / "Tests/Projects/office", f"{folder}/office"))
        shutil.copy(TOP / "Tests/Projects/parity.yml", operator.folder / "drills/sandbox")
        run([*GIT, "init", "--quiet"], operator.folder)
        commit_all(operator.folder)
        operator.append("templates/app.py", "# {}\n")
        operator.warm_up()
        commit_all(operator.folder)
        operator.append("templates/app.py", "# {}\n")
        return [operator.apply()[1], operator.leave()]


@contextmanager
def author_of_cluster(commit: str) -> Iterator[Operator]:
    """He works in a clone, and has run one case."""
    operator = Operator(commit)
    with tempfile.TemporaryDirectory(dir="/var/tmp") as scratch:
        operator.folder = Path(scratch, "clone")
        clone(commit, operator.folder)
        operator.type(*ONE_CASE)
        operator.began = processor_seconds()
        yield operator


def one_case(commit: str) -> list[float]:
    with author_of_cluster(commit) as operator:
        operator.append("Fixtures/cluster/CLUSTER_RECOVERY.md", "<!-- {} -->\n")
        return [operator.type(*ONE_CASE)[1], operator.leave()]


def recoveries(project: Path) -> dict[tuple[str, str], float]:
    """The last recovery time of each case by the clock, and so without the minutes of manual steps."""
    seconds = {}
    for file in sorted(project.glob("evidence/**/verdict.json"), key=lambda file: file.stat().st_mtime):
        verdict = json.loads(file.read_text())
        if verdict["result"] != "passed":
            sys.exit(f"bench: error: {verdict['drill']} / {verdict['case']}: {verdict['reason']}")
        at = {entry["kind"]: entry["at"] for entry in map(json.loads, file.with_name("journal.jsonl").open())}
        seconds[verdict["drill"], verdict["case"]] = at["whole"] - at["inject"] - verdict.get("waitedSeconds", 0)
    return seconds


def game_day(commit: str) -> list[float]:
    """This checkout also runs each case alone, to show how much the game day lengthens a recovery."""
    with author_of_cluster(commit) as operator:
        operator.leave()
        recovery_map = operator.folder / "RECOVERY_MAP.md"
        others = rf"(?m)^\| cluster \|[^|]*\|(?! ({'|'.join(GAME_DAY)}) ).*\n"
        recovery_map.write_text(re.sub(others, "", recovery_map.read_text()))
        commit_all(operator.folder)
        operator.began = processor_seconds()
        # It fails for the sections that have lost their rows.
        seconds = [operator.type("gameday", "--profile=cluster", status=1)[1], operator.leave()]
        together = recoveries(operator.folder)
        if commit == "HEAD":
            run([operator.program, "run", *GAME_DAY], operator.folder, DRILL_SANDBOXES="1")
            for (drill, case), alone in recoveries(operator.folder).items():
                print(f"bench: {drill} / {case}: {together[drill, case]:.1f} s, alone {alone:.1f} s", file=sys.stderr)
        return seconds


class Measurement(NamedTuple):
    columns: list[str]
    turn: Callable[[str], list[float]]


MEASUREMENTS = {
    "first": Measurement(["first verdict", "whole command"], partial(first_command, "make first-drill")),
    "card": Measurement(
        ["first verdict", "whole command"], partial(first_command, "make setup; swift test --filter VaultSeal")
    ),
    "case": Measurement(["one case", "processor"], one_case),
    "gameday": Measurement(["four drills", "processor"], game_day),
    "charts": Measurement([*CHARTS, f"first answer to {CHARTS[0]}", "processor"], same_base),
    "commits": Measurement([*COMMITS, "all five", "processor"], five_commits),
    "play": Measurement(["edited play", "processor"], edited_play),
    "cell": Measurement(["harmless release", "overwritten cell", "processor"], overwritten_cell),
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
