"""Real programs without a lab: from conda-forge, and in a network that has nothing else."""

import os
import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from shutil import which

import pytest

SOURCES = Path(__file__).parents[2] / "Sources"
TOOLS = Path(os.environ.get("DRILL_CACHE") or Path.home() / ".cache/recovery-drills") / "tools"


def install(spec, scratch):
    """Installs a package into `prefix`, in either way of CondaForge.swift."""
    prefix = f"{scratch}/prefix"
    if which("micromamba"):
        command = f"micromamba create -qy --no-deps --override-channels -c conda-forge {spec}".split()
        return subprocess.run([*command, "-r", f"{scratch}/root", "-p", prefix], check=True)
    rattler = re.search(r"py-rattler==[\d.]+", (SOURCES / "LabTools/CondaForge.swift").read_text())[0]
    subprocess.run([sys.executable, "-m", "pip", "install", "--quiet", "--target", scratch, rattler], check=True)
    command = [sys.executable, next(SOURCES.glob("Python/*/install.py")), prefix, prefix, f"{scratch}/root", spec]
    subprocess.run(command, env=os.environ | {"PYTHONPATH": scratch}, check=True)


@pytest.fixture(scope="session")
def conda():
    """The folder with the programs of NAME=VERSION."""

    def programs(spec):
        folder = TOOLS / f"tests-{spec.replace('=', '-')}"
        if not folder.exists():
            with tempfile.TemporaryDirectory(dir=TOOLS) as scratch:
                install(spec, scratch)
                Path(scratch, "prefix/bin").rename(folder)
        return folder

    return programs


@pytest.fixture(scope="session")
def openbao():
    """`make setup` installs it."""
    return max(TOOLS.glob("openbao-*[0-9]/bao"))


class Network:
    def __init__(self, folder):
        self.folder, self.variables = folder, {"PATH": "/usr/sbin:/usr/bin", "HOME": str(folder)}
        spaces = "unshare --map-root-user --mount-proc --net --pid --fork --kill-child".split()
        command = [*spaces, "sh", "-ec", "ip link set lo up; echo ready; exec cat"]
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        assert self.process.stdout.readline() == b"ready\n"
        self.pid = Path(f"/proc/{self.process.pid}/task/{self.process.pid}/children").read_text().strip()

    def run(self, script, fails=False):
        """The output of a script, or its errors if it is to fail."""
        enter = f"nsenter --target={self.pid} --user --preserve-credentials --mount --net --pid".split()
        command = [*enter, "env", f"--chdir={self.folder}", "bash", "-euo", "pipefail", "-c", script]
        done = subprocess.run(command, env=self.variables, input="", capture_output=True, text=True, timeout=120)
        assert bool(done.returncode) == fails, done.stdout + done.stderr
        return (done.stderr if fails else done.stdout).strip()

    def serve(self, command, until):
        """Starts a server, and waits until another command prints something."""
        self.run(f"setsid -f {command} >server.log 2>&1")
        deadline = time.monotonic() + 60
        while not self.run(f"{until} || true"):
            assert time.monotonic() < deadline, self.run("cat server.log")
            time.sleep(0.1)


@pytest.fixture(scope="module")
def network(tmp_path_factory):
    network = Network(tmp_path_factory.mktemp("network"))
    yield network
    # All of its processes end with the first one.
    network.process.communicate()
