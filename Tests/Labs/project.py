"""A user's repository, the commands that he runs in it, and the evidence that they leave."""

import json
import os
import re
import shutil
import subprocess
import tempfile
import time
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import yaml

TOP = Path(__file__).parents[2]
PROJECTS = TOP / "Tests/Projects"
DRILLCTL = os.environ["DRILLCTL"]
CACHE = Path(os.environ.get("DRILL_CACHE", Path.home() / ".cache/recovery-drills"))


@dataclass
class Case:
    """The evidence of one case, and what its command has printed."""

    folder: Path
    printed: str = ""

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


class Output:
    """What a command in the background prints."""

    def __init__(self, process, file):
        self.process, self.file, self.read = process, file, 0

    def until(self, pattern, seconds=120):
        """The first line with this pattern that has not been read."""
        deadline = time.monotonic() + seconds
        while not (match := re.search(f".*({pattern}).*\n", text := self.file.read_text()[self.read :])):
            assert time.monotonic() < deadline and self.process.poll() is None, f"no `{pattern}` in:\n{text}"
            time.sleep(0.05)
        print(text[: match.end()], end="")
        self.read += match.end()
        return match[0]

    def result(self):
        """What `watch` says of the next save."""
        return self.until(": (healthy in|UNHEALTHY|NOT APPLIED|INVALID)")


@contextmanager
def running(command, **options):
    """Gives the output of a command, and ends it."""
    with tempfile.NamedTemporaryFile("w") as log:
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, **options)
        try:
            yield Output(process, Path(log.name))
        finally:
            process.terminate()
            process.wait(120)


def wait_for(find, seconds=300, every=0.1):
    deadline = time.monotonic() + seconds
    while not (found := find()):
        assert time.monotonic() < deadline
        time.sleep(every)
    return found


class Project:
    """A user's repository, as a copy of a folder."""

    def __init__(self, source, folder):
        self.folder = self.current_folder = Path(shutil.copytree(source, folder / "project"))
        self.variables = {"CI": "true"}
        self.edit(".gitignore", None, "/evidence/\n")
        for profile in self.folder.glob("drills/*/"):
            if not (profile / "parity.yml").exists():
                shutil.copy(PROJECTS / "parity.yml", profile)
        self.git("init", "--quiet")
        self.commit()

    def git(self, *arguments):
        identity = ["-c", "user.name=test", "-c", "user.email=test@example.org"]
        return subprocess.check_output(["git", *identity, *arguments], cwd=self.current_folder)

    def commit(self):
        self.git("add", "--all")
        self.git("commit", "--quiet", "--allow-empty", "--message=Test")

    def read(self, file):
        return file.read_text() if file.exists() else ""

    def write(self, file, text):
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)

    def edit(self, path, old, new):
        """Without an old text, the new one is added to the file's end."""
        text = self.read(self.folder / path)
        assert old is None or text.count(old) == 1, f"{path}: {old}"
        self.write(self.folder / path, text + new if old is None else text.replace(old, new))

    def keep_rows(self, *drills):
        """Takes the other drills out of the map."""
        file = self.folder / "RECOVERY_MAP.md"
        file.write_text(
            re.sub(rf"(?m)^\| (?!profile)[^|]*\|[^|]*\|(?! ({'|'.join(drills)}) ).*\n", "", file.read_text())
        )

    def add_gate(self, classes, policy="grants: []"):
        """Commits a gate with a new key and one rule for all files, as the branch `base`."""
        self.variables["XDG_CONFIG_HOME"] = str(self.folder.parent)
        self.drillctl("key", "new")
        (self.folder / ".gate/keys").mkdir(parents=True)
        shutil.copy(self.folder.parent / "recovery-drills/key.pub", self.folder / ".gate/keys")
        (self.folder / ".gate/rules.yml").write_text(f"rules: [{{paths: ['**'], classes: [{classes}], why: a test}}]")
        (self.folder / ".gate/policy.yml").write_text(f"{{maxAgeDays: 40, emptySectionMustFail: false, {policy}}}")
        self.commit()
        self.git("branch", "base")

    def options(self, variables):
        return {"cwd": self.current_folder, "env": os.environ | self.variables | variables}

    def start(self, *arguments, stdin=subprocess.DEVNULL, **variables):
        """Starts a command, whose output and errors come through one pipe."""
        pipe = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True}
        return subprocess.Popen([DRILLCTL, *arguments], stdin=stdin, **pipe, **self.options(variables))

    def running(self, *arguments, **variables):
        return running([DRILLCTL, *arguments], **self.options(variables))

    def drillctl(self, *arguments, status=(0, 1, 3), **variables):
        """Runs a command, and returns all that it has printed.

        Other tests can starve a wait that is meant to expire. The verdict says so, and the command then runs again.
        """
        for _ in range(3):
            earlier = self.latest_run
            command = self.start(*arguments, **variables)
            printed, _ = command.communicate()
            print(printed)
            assert command.returncode in (status if isinstance(status, tuple) else (status,)), printed
            if self.latest_run == earlier or not any(case.was_starved for case in self.cases().values()):
                break
        return printed

    @contextmanager
    def up(self):
        try:
            yield self.drillctl("up", status=0)
        finally:
            self.drillctl("down", "--all")

    def draft(self, *arguments):
        """Runs `init` while the lab is up, and returns what it has printed."""
        with self.up():
            return self.drillctl("init", *arguments)

    @property
    def manifest_file(self):
        return next(self.folder.glob("drills/*/profile.yml"), self.folder / "Fixtures/cluster/profile.yml")

    @property
    def manifest(self):
        return yaml.safe_load(self.manifest_file.read_text())

    @property
    def latest_run(self):
        return (self.folder / "evidence/latest").resolve()

    def cases(self):
        """The cases of the latest run, by name."""
        found = [Case(file.parent) for file in self.latest_run.glob("*/*/verdict.json")]
        return {case["case"]: case for case in found}

    def only_case(self, *arguments, **variables):
        """Runs a command that gives one verdict."""
        printed = self.drillctl(*arguments, **variables)
        (case,) = self.cases().values()
        return Case(case.folder, printed)

    def evidence_with(self, text):
        files = [file for file in (self.folder / "evidence").rglob("*") if file.is_file()]
        assert files
        return [file for file in files if text.encode() in file.read_bytes()]
