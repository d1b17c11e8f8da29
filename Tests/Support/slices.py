"""Divides the tests that are too slow for `make test`: into numbered slices, or by what recent commits have changed."""

import random
import subprocess
import tomllib
from dataclasses import dataclass, field
from fnmatch import fnmatch
from pathlib import Path

#: A slice is full when its tests take so long on an idle host with two cores.
MINUTES = 8
#: Affected tests come first until they take so long. After that, all tests have the same chance.
AFFECTED_MINUTES = 6
RECENT_COMMITS = 30
#: The order among equals lasts for so many commits, so that a fix usually meets the test that failed.
COMMITS_PER_TURN = 20
#: These tests take no turns. All of them run if what they cover has changed since the last release.
REQUIRED = ("Python/readers/", "Python/questions/", "Labs/slow-suites/*gate", "Labs/whole/*the_gate")
COVERS = tomllib.loads(Path(__file__).with_name("covers.toml").read_text())


@dataclass
class Group:
    """The tests of one file under one marker. They share their fixtures, and stay together."""

    file: str
    minutes: float
    tests: list[str] = field(default_factory=list)

    @property
    def name(self):
        return self.tests[0] if len(self.tests) == 1 else self.file

    def is_affected_by(self, files):
        covered = [path for tests, paths in COVERS.items() if fnmatch(self.name, f"Tests/{tests}*") for path in paths]
        return any(fnmatch(file, f"{path}*") for file in files for path in [self.file, *covered])


def required(groups, files):
    """The groups that must run, whatever the budget is, because these files have changed."""
    named = [group for group in groups if any(fnmatch(group.name, f"Tests/{tests}*") for tests in REQUIRED)]
    return [group for group in named if group.is_affected_by(files)]


def minutes(groups):
    return sum(group.minutes for group in groups)


def tests(groups):
    return {test for group in groups for test in group.tests}


def pack(groups):
    """All slices. A group that is longer than a slice gets one of its own."""
    packed = []
    for group in sorted(groups, key=lambda group: -group.minutes):
        room = next((one for one in packed if minutes([*one, group]) <= MINUTES), None)
        if room is None:
            packed.append(room := [])
        room.append(group)
    return packed


def choose(groups, files, seed):
    """One slice for these changed files. The seed decides among equals, so that they take turns."""
    shuffled = sorted(groups, key=lambda group: random.Random(f"{seed} {group.name}").random())
    affected = [group for group in shuffled if group.is_affected_by(files)]
    chosen = []
    for candidates, enough in (affected, AFFECTED_MINUTES), (shuffled, MINUTES):
        for group in candidates:
            if group not in chosen and minutes(chosen) < enough and minutes([*chosen, group]) <= MINUTES:
                chosen.append(group)
    return chosen


def changes_since_release(repository):
    release = (repository / "Scripts/releases.txt").read_text().splitlines()[-1].split()[0]
    command = ["git", "diff", "--name-only", "--no-renames", release]
    return set(subprocess.check_output(command, cwd=repository, text=True).splitlines())


def recent_changes(repository):
    """The files that recent commits have changed, and the commit that began this turn. The manual does not count."""

    def log(*options):
        command = ["git", "log", *options, "--", ":!docs", ":!Internals", ":!README.md", ":!CONTRIBUTING.md"]
        return subprocess.check_output(command, cwd=repository, text=True).splitlines()

    files, commits = log(f"-{RECENT_COMMITS}", "--format=", "--name-only", "--no-renames"), log("--format=%H")
    return set(files), commits[(len(commits) - 1) % COMMITS_PER_TURN]
