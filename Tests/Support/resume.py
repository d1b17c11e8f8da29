"""Lets a run of the slow tests continue where the one before it stopped."""

import json
import subprocess
from collections import Counter, defaultdict

import pytest

from Tests.Support import slices


class Progress:
    """A plugin that saves each group once all its tests have passed. A group is repeated whole, or not at all."""

    def __init__(self, file, groups, repository):
        self.file = file
        self.groups = groups
        describe = ["git", "describe", "--always", "--dirty"]
        self.commit = subprocess.check_output(describe, cwd=repository, text=True).strip()
        self.ended = set()
        self.outcomes = defaultdict(set)
        self.seconds = Counter()

    def saved(self):
        """The groups that have passed, with their entries. A group that has gained a test has not passed."""
        lines = self.file.read_text().splitlines() if self.file.exists() else []
        entries = {tuple(entry["tests"]): entry for entry in map(json.loads, lines)}
        return [(group, entries[tuple(group.tests)]) for group in self.groups if tuple(group.tests) in entries]

    def remaining(self):
        passed = [group for group, _ in self.saved()]
        return [group for group in self.groups if group not in passed]

    def pytest_runtest_logreport(self, report):
        self.seconds[report.nodeid] += report.duration
        self.outcomes[report.outcome].add(report.nodeid)
        if report.when != "teardown":
            return
        self.ended.add(report.nodeid)
        group = next(group for group in self.groups if report.nodeid in group.tests)
        if self.ended.issuperset(group.tests) and self.outcomes["failed"].isdisjoint(group.tests):
            self.save(group)

    def save(self, group):
        entry = {
            "tests": group.tests,
            "commit": self.commit,
            "seconds": round(sum(self.seconds[test] for test in group.tests)),
        }
        if skipped := self.outcomes["skipped"].intersection(group.tests):
            entry["skipped"] = sorted(skipped)
        self.file.parent.mkdir(exist_ok=True)
        with self.file.open("a") as file:
            file.write(json.dumps(entry) + "\n")

    def pytest_sessionfinish(self, session):
        if session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED and not self.remaining():
            session.exitstatus = pytest.ExitCode.OK

    def pytest_terminal_summary(self, terminalreporter):
        entries = [entry for _, entry in self.saved()]
        minutes = sum(entry["seconds"] for entry in entries) / 60
        terminalreporter.line(f"{len(entries)} of {len(self.groups)} groups have passed, in {minutes:.0f} minutes.")
        for commit, count in Counter(entry["commit"] for entry in entries).items():
            terminalreporter.line(f"{count:4} at {commit}")
        for entry in entries:
            for test in entry.get("skipped", []):
                terminalreporter.line(f"skipped on this host: {test}")
        if remaining := self.remaining():
            minutes = slices.minutes(remaining)
            terminalreporter.line(f"The same command continues with the others, for about {minutes:.0f} minutes.")
