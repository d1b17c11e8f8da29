"""Lets a run of the slow tests continue where the one before it stopped."""

import json
import subprocess
from collections import Counter

import pytest


class Progress:
    """A plugin that saves each group once all its tests have passed. A group is repeated whole, or not at all."""

    def __init__(self, file, groups, repository):
        self.file = file
        self.groups = groups
        self.commit = subprocess.check_output(["git", "describe", "--always", "--dirty"], cwd=repository, text=True)
        self.passed_phases = Counter()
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
        self.passed_phases[report.nodeid] += report.passed
        group = next(group for group in self.groups if report.nodeid in group.tests)
        # The phases of a test are its set-up, its call and its teardown.
        if all(self.passed_phases[test] == 3 for test in group.tests):
            self.save(group)

    def save(self, group):
        seconds = round(sum(self.seconds[test] for test in group.tests))
        self.file.parent.mkdir(exist_ok=True)
        with self.file.open("a") as file:
            file.write(json.dumps({"tests": group.tests, "commit": self.commit.strip(), "seconds": seconds}) + "\n")

    def pytest_sessionfinish(self, session):
        if session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED and not self.remaining():
            session.exitstatus = pytest.ExitCode.OK
