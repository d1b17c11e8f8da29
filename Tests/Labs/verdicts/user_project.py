"""A user's repository, and the evidence that drills leave in it."""

import json
import os
import re
import shutil
import subprocess
import tempfile
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import yaml


@dataclass
class Case:
    """The evidence of one case."""

    folder: Path

    @property
    def verdict(self):
        """The verdict as the terminal has shown it, with what programs have printed."""
        full = self.folder / "local/full-verdict.json"
        return json.loads((full if full.exists() else self.folder / "verdict.json").read_text())

    def __getitem__(self, key):
        return self.verdict.get(key)

    @property
    def was_starved(self):
        return self["cause"] == "host" and "busy with other work" in self["reason"]

    @property
    def said(self):
        return f"{self['result']}: {self['reason']}"

    @property
    def notes(self):
        return " ".join(self["notes"] or [])

    @property
    def output(self):
        log = self.folder / "local/output.log"
        return log.read_text() if log.exists() else ""

    @property
    def logs(self):
        """The logs of machines and services, by whose they are."""
        _, *parts = re.split(r"(?m)^==> (.*) <==\n", self.output)
        titles = [re.fullmatch(r"log of (\S+)|(.*), from (?:\S+|the \w+.*)", title) for title in parts[::2]]
        return {title[1] or title[2]: text[:-1] for title, text in zip(titles, parts[1::2], strict=True) if title}


class Project:
    """A user's repository, as a copy of a folder."""

    def __init__(self, source, folder):
        self.folder = Path(shutil.copytree(source, folder / "project"))
        self.current_folder = self.folder
        self.git("init", "--quiet")
        self.commit()

    def git(self, *arguments):
        identity = ["-c", "user.name=test", "-c", "user.email=test@example.org"]
        subprocess.run(["git", *identity, *arguments], cwd=self.folder, check=True)

    def commit(self):
        self.git("add", "--all")
        self.git("commit", "--quiet", "--message=Test")

    def edit(self, path, old, new):
        file = self.folder / path
        assert file.read_text().count(old) == 1, f"{path}: {old}"
        file.write_text(file.read_text().replace(old, new))

    def start(self, *arguments, stdin=subprocess.DEVNULL, **variables):
        """Starts a command, whose output and errors come through one pipe."""
        own = ("DRILL_PROFILE", "DRILL_PROVIDER", "DRILL_ROOT", "DRILL_EVIDENCE", "CLUSTER_RECOVERY", "KEEP")
        return subprocess.Popen(
            [os.environ["DRILLCTL"], *arguments],
            cwd=self.current_folder,
            env={name: value for name, value in os.environ.items() if name not in own} | {"CI": "true"} | variables,
            stdin=stdin,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    def drillctl(self, *arguments, **variables):
        """Runs a command, and returns all that it has printed.

        Labs side by side can starve a wait that is meant to expire. The command then runs once more, one lab at a time.
        """
        earlier = (self.folder / "evidence/latest").resolve()
        printed = self.run_once(*arguments, **variables)
        has_drilled = (self.folder / "evidence/latest").resolve() != earlier
        # A lab that stays up would hold the only slot.
        keeps_lab = {"KEEP", "DRILL_RUNS"} & variables.keys()
        if has_drilled and not keeps_lab and any(case.was_starved for case in self.cases().values()):
            return self.run_once(*arguments, **variables | {"DRILL_SANDBOXES": "1"})
        return printed

    def run_once(self, *arguments, **variables):
        command = self.start(*arguments, **variables)
        printed, _ = command.communicate()
        print(printed)
        assert command.returncode in (0, 1, 3), printed
        return printed

    @contextmanager
    def up(self):
        """Keeps the lab up, and gives the variables with which a command finds it."""
        # The labs and the signing key of this host's user stay as they are.
        with tempfile.TemporaryDirectory(dir="/var/tmp") as runs:
            own = {"DRILL_RUNS": runs, "XDG_CONFIG_HOME": str(self.folder.parent)}
            try:
                self.drillctl("up", **own)
                yield own
            finally:
                self.drillctl("down", "--all", **own)

    def draft(self, *arguments):
        """Runs `init` while the lab is up, and returns what it has printed."""
        with self.up() as own:
            return self.drillctl("init", *arguments, **own)

    @property
    def manifest(self):
        (file,) = self.folder.glob("drills/*/profile.yml")
        return yaml.safe_load(file.read_text())

    def cases(self):
        """The cases of the latest run, by name."""
        found = [Case(file.parent) for file in (self.folder / "evidence/latest").resolve().glob("*/*/verdict.json")]
        return {case["case"]: case for case in found}
