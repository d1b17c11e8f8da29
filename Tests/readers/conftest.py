"""A machine without a lab, on which the readers run."""

import base64
import json
import shlex
import time
from array import array
from collections import Counter
from pathlib import Path

import generator
import pytest
from namespaces import Namespaces

READERS = Path(__file__).parents[2] / "Sources/Python/survey"
# Compiling the readers takes longer than most readings. This does it once, and forks for each request.
RESIDENT = """
import concurrent.futures.thread, importlib, json, os, pathlib, sys, tempfile
sys.path.insert(0, tempfile.mkdtemp(dir="/dev/shm"))
modules = json.loads(input())
for name, source in modules.items():
    pathlib.Path(sys.path[0], name if "." in name else name + ".py").write_text(source)
for name in sorted(name for name in modules if "." not in name and name != "start"):
    importlib.import_module(name)
for request in sys.stdin:
    if not os.fork():
        sys.modules["survey"].main(json.loads(request))
        sys.stdout.flush()
        os._exit(0)
    assert os.wait()[1] == 0
"""


class Reading(dict):
    """The items of one survey by their labels, without the place."""

    def __init__(self, answer):
        super().__init__((f"{one['kind']} {one['name']}", one) for one in answer["items"])
        self.by_id = {(one["place"], one["kind"], one["name"], one.get("within")): one for one in answer["items"]}
        self.unread = [f"{one['what']}: {one['reason']}" for one in answer["unread"]]

    def lost_in(self, later):
        """What a later reading lacks of each item. The engine's rules, and its words, are tested in Tests/Surveys."""
        found = {}
        for key, old in self.by_id.items():
            if lost := sorted(changes(old, later.by_id[key])) if key in later.by_id else ["all"]:
                found.setdefault(f"{old['kind']} {old['name']}", []).extend(lost)
        return found


def changes(old, new):
    """Mirrors ItemComparison.swift."""
    yield from (name for name, was in old.get("facts", {}).items() if new.get("facts", {}).get(name, was) != was)
    is_only_counted = "count" in new and "rows" not in new or new["kind"] in ("file", "folder", "volume")
    if not new.get("doubt") or is_only_counted:
        yield from (state for state in old.get("states", []) if state not in new.get("states", []))
        yield from (name for name, was in old.get("parts", {}).items() if new.get("parts", {}).get(name) != was)
    if None not in (old.get("position"), new.get("position")) and new["position"] < old["position"]:
        yield "position"
    if None in (old.get("count"), new.get("count")):
        return
    had, has = rows(old), rows(new)
    missing = (had - has).total() if "rows" in old and "rows" in new else old["count"] - new["count"]
    if missing > 0 and "cells" in old and "cells" in new and set(old["columns"]) <= set(new["columns"]):
        missing = min(missing, (cells(old, old["columns"]) - cells(new, old["columns"])).total())
    if missing > 0:
        yield f"{missing} rows"
    elif repeated := sum(has[row] > count for row, count in had.items()):
        yield f"{repeated} rows more often"


def cells(item, columns):
    """Its rows if it had only these columns."""
    values, own = array("I", base64.b64decode(item["cells"])), item["columns"]
    return Counter(zip(*(values[own.index(name) :: len(own)] for name in columns), strict=True))


def sources():
    return {file.name.removesuffix(".py"): file.read_text() for file in READERS.glob("[a-z]*.*")}


def rows(item):
    return Counter(array("I", base64.b64decode(item.get("rows", ""))))


class Machine(Namespaces):
    first = resident = None

    def serve(self, command, until):
        """Starts a server, and waits until another command succeeds."""
        self.run(f"setsid -f bash -ec {shlex.quote(command)} >/tmp/server.log 2>&1")
        deadline = time.monotonic() + 30
        while self.run(until, check=False) is None:
            assert time.monotonic() < deadline, self.run("cat /tmp/server.log")
            time.sleep(0.05)

    def read(self, *readers, **more):
        """Surveys it as the engine does: each reading but the first is told what the first has found."""
        request = {"place": "box", "readers": readers, "seconds": 60, "folders": [], "claims": {}, "installed": []}
        if self.first is not None:
            blank = {"within": "", "about": {}, "isExtra": False, "isWhole": False}
            known = [one for one in self.first.values() if one.get("about") or one["kind"] == "secret"]
            request["earlier"] = [blank | one for one in known]
        reading = Reading(json.loads(self.survey(request | more)))
        self.first = reading if self.first is None else self.first
        return reading

    def survey(self, request):
        if self.resident:
            print(json.dumps(request), file=self.resident.stdin)
            return self.resident.stdout.readline()
        given = {"modules": sources(), "request": request}
        return self.run(f"python3 -IS -c {shlex.quote(given['modules']['start'])}", json.dumps(given))

    def keep_readers_loaded(self):
        self.resident = self.open(f"exec python3 -IS -c {shlex.quote(RESIDENT)}")
        print(json.dumps(sources()), file=self.resident.stdin)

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
        machine.keep_readers_loaded()
        counts, errors = generator.play(subject(machine), range(first, first + rounds))
        record_property("generated", (subject.__name__, dict(counts)))
        if errors:
            pytest.fail("\n".join(errors), pytrace=False)

    return play
