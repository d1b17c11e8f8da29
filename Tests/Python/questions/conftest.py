"""A machine without a lab, which is also its own operator's side."""

import json
import shlex
from pathlib import Path

import pytest

from Tests.Python.readers.conftest import Machine, sources

PYTHON = Path(__file__).parents[3] / "Sources/Python"
MODULES = {file.stem: file.read_text() for file in [*PYTHON.glob("questions/*.py"), PYTHON / "components/sites.py"]}
REQUEST = {
    "addresses": {"box": "127.0.0.1"},
    "names": {"box": "box"},
    "operatorAddress": "",
    "slowdown": 2,
    "urls": [],
    "logins": [],
    "ownSecrets": [],
    "asksForKeys": False,
}


class QuestionedMachine(Machine):
    chosen = None
    #: The reply that has chosen the questions, and the latest one.
    first_reply = reply = None

    def step(self, request):
        given = f"{json.dumps(REQUEST | request)}\n{json.dumps(sources() | MODULES)}\n"
        return json.loads(self.run(f"cd /srv; python3 -IS -c {shlex.quote(MODULES['begin'])}", given))

    def ask(self, **more):
        """The clients' answers by their names. The first call chooses the questions."""
        earlier = {"chosen": self.chosen} if self.chosen else {}
        view = self.step({"step": "overview", "place": "box", "views": {}} | earlier)["view"]
        reply = self.step({"step": "clients", "place": "outside", "views": {"box": view}} | earlier | more)
        assert reply["unasked"] == []
        self.first_reply = self.first_reply if earlier else reply
        self.chosen, self.reply = reply["chosen"], reply
        return {answer["name"]: answer for answer in reply["answers"]}

    def outcomes(self, kind):
        return {name: answer["outcome"] for name, answer in self.ask().items() if answer["kind"] == kind}


@pytest.fixture
def machine(tmp_path):
    machine = QuestionedMachine(tmp_path)
    yield machine
    machine.close()
