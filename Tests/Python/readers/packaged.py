"""Debian's servers on a test machine. They are only unpacked, so that this host gets no mail, DNS or file server."""

import hashlib
import os
import re
import subprocess
import tempfile
from contextlib import suppress
from pathlib import Path

import pytest
from generator import Subject

CACHE = Path(os.environ.get("DRILL_CACHE") or Path.home() / ".cache/recovery-drills")
INSTALL = """
mount -t overlay overlay -o lowerdir=/run/packages/usr:/usr /usr && mount -t tmpfs tmpfs /usr/local
cd /run/packages && for folder in etc var; do [ ! -d $folder ] || cp -r $folder /; done
ln -s /run /var/run && ln -s /usr/share/zoneinfo/UTC /etc/localtime && echo "127.0.0.1 $(uname -n)" >>/etc/hosts
"""
# The machine's first process reaps nothing, so the server needs a parent that notes its end.
UP = """
({command} & echo $! >/run/server.pid; wait; rm /run/server.pid) </dev/null >/tmp/server.log 2>&1 &
until {{ {is_ready}; }} >/dev/null 2>&1; do kill -0 $! || {{ tail /tmp/server.log; exit 1; }}; sleep 0.05; done
"""
DOWN = "[ ! -e /run/server.pid ] || kill $(cat /run/server.pid); while [ -e /run/server.pid ]; do sleep 0.02; done"


def unpacked(packages):
    """A folder of the cache with these packages, and with those that they need and this host lacks."""
    key = hashlib.sha256(f"{packages} {Path('/etc/debian_version').read_text()}".encode()).hexdigest()[:12]
    folder = CACHE / f"tools/tests-{packages[0]}-{key}"
    if folder.exists():
        return folder
    plan = subprocess.run(["apt-get", "-s", "--no-install-recommends", "install", *packages], capture_output=True)
    if plan.returncode:
        pytest.skip(f"apt does not offer {' and '.join(packages)} on this host")
    folder.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=folder.parent) as scratch:
        script = """apt-get -qq download "$@" && for file in *.deb; do dpkg -x "$file" root; done
            for name in bin sbin lib; do [ ! -d root/$name ] || cp -a root/$name root/usr; done"""
        names = {*packages, *re.findall(r"(?m)^Inst (\S+)", plan.stdout.decode())}
        subprocess.run(["sh", "-ec", script, "sh", *names], cwd=scratch, check=True)
        # Another test may have been quicker.
        with suppress(OSError):
            Path(scratch, "root").rename(folder)
    return folder


class Packaged(Subject):
    """A program of programs.toml. Its scripts can call `up`, `down`, and each of its `commands`."""

    readers = ("programs", "folders")
    packages = folders = ()
    setup = command = is_ready = ""
    commands = {}

    @property
    def request(self):
        return {"folders": self.folders}

    def start(self):
        tree, copy = unpacked(self.packages), self.machine.root / "run/packages"
        can_link = tree.stat().st_dev == copy.parent.stat().st_dev
        subprocess.run(["cp", "-al" if can_link else "-a", tree, copy], check=True)
        self.machine.run(INSTALL)
        up = UP.format(command=self.command, is_ready=self.is_ready)
        for name, script in ({"up": up, "down": DOWN} | self.commands).items():
            self.machine.run(f"cd /usr/local && cat >{name} && chmod +x {name}", f"#!/bin/bash\n{script}\n")
        self.machine.run(self.setup)

    def lines(self, script):
        return self.machine.run(script).splitlines()

    def lost(self, before, after):
        rewritten = [item for item in before.values() if item.get("isWhole") and item["kind"] == "folder"]
        assert all("server" in item for item in rewritten), "a folder is not seen"
        return super().lost(before, after)


def word(random):
    return "".join(random.choices("abcdefghijklmnopqrstuvwxyz", k=8))


def phrase(random):
    """Text that a careless dump would cut or split."""
    return random.choice([" ", ", ", "=", " é ", "; ", " | "]).join(word(random) for _ in range(random.randint(2, 12)))
