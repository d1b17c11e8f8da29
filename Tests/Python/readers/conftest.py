"""A machine without a lab, on which the readers run."""

import atexit
import functools
import json
import os
import shlex
import subprocess
from pathlib import Path

import generator
import pytest

from Tests.Support.isolation import PIPES, TOOLS, Isolation, read_only

READERS = Path(__file__).parents[3] / "Sources/Python/survey"


class Reading(dict):
    """The items of one survey by their labels, without the place."""

    def __init__(self, answer):
        super().__init__((f"{one['kind']} {one['name']}", one) for one in answer["items"])
        self.answer = answer
        self.unread = [f"{one['what']}: {one['reason']}" for one in answer["unread"]]

    def lost_in(self, later, quiet=()):
        """What the product reports of each item. `quiet` are the later readings of a quiet run."""
        question = {"before": self.answer, "after": later.answer, "quiet": [one.answer for one in quiet]}
        print(json.dumps(question), file=comparison().stdin, flush=True)
        return json.loads(comparison().stdout.readline())

    def access_gained_in(self, later):
        """What the product says that each holder may newly do."""
        question = {"before": self.answer, "after": later.answer, "quiet": [], "isAboutAccess": True}
        print(json.dumps(question), file=comparison().stdin, flush=True)
        return json.loads(comparison().stdout.readline())


@functools.cache
def comparison():
    """The program of Tests/Support/compare-surveys, which stays for all tests."""
    program = Path(os.environ["DRILLCTL"]).with_name("compare-surveys")
    if not program.exists():
        pytest.exit(f"{program} is missing: run `make build`", returncode=2)
    process = subprocess.Popen([program], **PIPES)
    atexit.register(process.communicate)
    return process


def sources():
    files = [*READERS.glob("[a-z]*.*"), READERS.parent / "components/cluster_api.py"]
    return {file.name.removesuffix(".py"): file.read_text() for file in files}


class Machine(Isolation):
    first = None
    #: The folder that the readers take for the machine's root.
    chroot = "/"

    def __init__(self, root):
        shared = [f"/usr/share/{name}" for name in ("mysql", "mariadb", "postgresql", "zoneinfo", "git-core")]
        mounts = ["--dir", "/safe", "--dir", "/tools", "--tmpfs", "/usr/share", *read_only("/var/lib/dpkg", *shared)]
        for openbao in TOOLS.glob("openbao-*[0-9]"):
            mounts += ["--ro-bind", openbao, "/tools"]
        super().__init__(root, mounts, has_users=True)
        self.variables["PATH"] = "/tools:/usr/local:/usr/sbin:/usr/bin"

    def read(self, *readers, **more):
        """Surveys it as the engine does: each reading but the first is told what the first has found."""
        request = {"place": "box", "readers": readers, "seconds": 60, "folders": [], "claims": {}, "installed": []}
        if self.first is not None:
            blank = {"within": "", "about": {}, "isPeripheral": False, "isWhole": False}
            known = [one for one in self.first.values() if one.get("about") or one["kind"] == "secret"]
            request["earlier"] = [blank | one for one in known]
        reading = Reading(json.loads(self.survey(request | more)))
        self.first = reading if self.first is None else self.first
        return reading

    def survey(self, request):
        given = f"{json.dumps(request)}\n{json.dumps(sources(), sort_keys=True)}\n"
        return self.run(f"chroot {self.chroot} python3 -IS -c {shlex.quote(sources()['start'])}", given)

    def losses(self, damage, *readers, **more):
        """Reads it, runs a script, reads it again, and returns what is lost."""
        self.first = None
        before = self.read(*readers, **more)
        self.run(damage)
        after = self.read(*readers, **more)
        assert before.unread + after.unread == []
        return before.lost_in(after)


@pytest.fixture
def machine(tmp_path):
    machine = Machine(tmp_path)
    yield machine
    machine.close()


@pytest.fixture
def generate(machine, pytestconfig, record_property):
    """Plays the rounds of a generator.Subject."""

    def play(subject):
        first, rounds = pytestconfig.option.seed, pytestconfig.option.rounds or 1
        counts, errors = generator.play(subject(machine), range(first, first + rounds))
        record_property("generated", (subject.__name__, dict(counts)))
        if errors:
            pytest.fail("\n".join(errors), pytrace=False)

    return play
