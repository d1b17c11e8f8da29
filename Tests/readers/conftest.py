"""A machine without a lab: a temporary folder as the root of new namespaces, with this host's /usr and no network."""

import base64
import json
import os
import shlex
import subprocess
import time
from array import array
from collections import Counter
from pathlib import Path

import generator
import pytest

READERS = Path(__file__).parents[2] / "Sources/Python/survey"
CACHE = Path(os.environ.get("DRILL_CACHE") or Path.home() / ".cache/recovery-drills")
# Without root, servers get their users from the subordinate ids.
AS_ROOT = [] if os.geteuid() == 0 else ["unshare", "--map-auto", "--map-root-user"]
START = """
mount --bind . . && cd "$PWD"
mkdir -p usr proc dev etc/alternatives run root srv opt safe tools var/lib/dpkg var/log && mkdir -m 1777 tmp var/tmp
mount --rbind /dev dev && mount -t tmpfs tmpfs dev/shm && mount -t proc proc proc
for folder in /usr /etc/alternatives /var/lib/dpkg; do mount --bind -o ro $folder .$folder; done
mount -t tmpfs tmpfs usr/local
# What this host has installed by hand is none of the test's business.
mount -t tmpfs tmpfs usr/share
for name in mysql mariadb postgresql zoneinfo git-core; do
    [ ! -d /usr/share/$name ] || { mkdir usr/share/$name && mount --bind -o ro /usr/share/$name usr/share/$name; }
done
for bao in "$0"/tools/openbao-*[0-9]; do [ ! -d "$bao" ] || mount --bind -o ro "$bao" tools; done
for folder in bin sbin lib lib64; do ln -s usr/$folder $folder; done
cp /etc/passwd /etc/group /etc/ld.so.cache /etc/debian_version etc && echo 127.0.0.1 localhost >etc/hosts
chmod 755 . && ip link set lo up && mkdir old && pivot_root . old && umount --lazy /old
echo ready && exec cat
"""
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
VARIABLES = {"PATH": "/tools:/usr/local:/usr/sbin:/usr/bin", "HOME": "/root", "LANG": "C.UTF-8"}
PIPES = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}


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


class Machine:
    def __init__(self, folder):
        self.folder, self.first = folder, None
        self.clients, self.resident = [], None
        spaces = ["unshare", "--mount", "--net", "--ipc", "--pid", "--fork", "--kill-child"]
        command = [*AS_ROOT, *spaces, "sh", "-ec", START, CACHE]
        self.process = subprocess.Popen(command, cwd=folder, **PIPES)
        assert self.process.stdout.readline() == "ready\n"
        self.pid = Path(f"/proc/{self.process.pid}/task/{self.process.pid}/children").read_text().strip()

    def inside(self, script):
        enter = ["nsenter", f"--target={self.pid}", "--mount", "--net", "--ipc", "--pid", *["--user"] * bool(AS_ROOT)]
        return [*enter, "bash", "-euo", "pipefail", "-c", script]

    def open(self, script):
        """Starts a program that stays until its input ends, with pipes to it and from it."""
        self.clients.append(subprocess.Popen(self.inside(script), env=VARIABLES, bufsize=1, **PIPES))
        return self.clients[-1]

    def run(self, script, text=None, check=True):
        command = self.inside(script)
        done = subprocess.run(command, input=text or "", env=VARIABLES, capture_output=True, text=True, timeout=90)
        assert not check or done.returncode == 0, done.stdout + done.stderr
        return done.stdout if done.returncode == 0 else None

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
    # All of its processes end with the first one.
    for process in (machine.process, *machine.clients):
        process.communicate()
    subprocess.run([*AS_ROOT, "rm", "-rf", "--one-file-system", tmp_path], check=True)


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
