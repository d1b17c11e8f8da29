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


class Reading(dict):
    """The items of one survey by their labels, without the place."""

    def __init__(self, answer):
        super().__init__((f"{one['kind']} {one['name']}", one) for one in answer["items"])
        self.unread = [f"{one['what']}: {one['reason']}" for one in answer["unread"]]

    def lost_in(self, later):
        """What a later reading lacks of each item. The engine's rules, and its words, are tested in Tests/Surveys."""
        found = {}
        for name, old in self.items():
            if (new := later.get(name)) is None:
                found[name] = ["all"]
                continue
            lost = [state for state in old.get("states", []) if state not in new.get("states", [])]
            for key in ("facts", "parts"):
                lost += [part for part, was in old.get(key, {}).items() if new.get(key, {}).get(part) != was]
            if missing := (rows(old) - rows(new)).total():
                lost.append(f"{missing} rows")
            if (new.get("position") or 0) < (old.get("position") or 0):
                lost.append("position")
            found |= {name: sorted(lost)} if lost else {}
        return found


def rows(item):
    return Counter(array("I", base64.b64decode(item.get("rows", ""))))


class Machine:
    def __init__(self, folder):
        self.folder, self.first = folder, None
        spaces = ["unshare", "--mount", "--net", "--ipc", "--pid", "--fork", "--kill-child"]
        command = [*AS_ROOT, *spaces, "sh", "-ec", START, CACHE]
        self.process = subprocess.Popen(command, cwd=folder, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        assert self.process.stdout.readline() == "ready\n"
        self.pid = Path(f"/proc/{self.process.pid}/task/{self.process.pid}/children").read_text().strip()

    def run(self, script, text=None, check=True):
        enter = ["nsenter", f"--target={self.pid}", "--mount", "--net", "--ipc", "--pid", *["--user"] * bool(AS_ROOT)]
        variables = {"PATH": "/tools:/usr/local:/usr/sbin:/usr/bin", "HOME": "/root", "LANG": "C.UTF-8"}
        command = [*enter, "bash", "-euo", "pipefail", "-c", script]
        done = subprocess.run(command, input=text or "", env=variables, capture_output=True, text=True, timeout=90)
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
        modules = {file.stem: file.read_text() for file in READERS.glob("*.py")}
        given = json.dumps({"modules": modules, "request": request | more})
        reading = Reading(json.loads(self.run(f"python3 -IS -c {shlex.quote(modules['start'])}", given)))
        self.first = reading if self.first is None else self.first
        return reading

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
    machine.process.communicate()
    subprocess.run([*AS_ROOT, "rm", "-rf", "--one-file-system", tmp_path], check=True)
