"""Real programs without a lab: from conda-forge, and in a network that has nothing else."""

import os
import re
import subprocess
import sys
import tempfile
from contextlib import closing
from pathlib import Path
from shutil import which

import pytest

from Tests.Support.isolation import TOOLS, Isolation

SOURCES = Path(__file__).parents[3] / "Sources"


def install(spec, scratch):
    """Installs a package into `prefix`, in either way of CondaForge.swift."""
    prefix = f"{scratch}/prefix"
    if which("micromamba"):
        command = f"micromamba create -qy --no-deps --override-channels -c conda-forge {spec}".split()
        return subprocess.run([*command, "-r", f"{scratch}/root", "-p", prefix], check=True)
    rattler = re.search(r"py-rattler==[\d.]+", (SOURCES / "Lab/PinnedTools/CondaForge.swift").read_text())[0]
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
    """`Scripts/setup.sh --tests` installs it."""
    return max(TOOLS.glob("openbao-*[0-9]/bao"))


@pytest.fixture(scope="module")
def network(tmp_path_factory):
    with closing(Isolation.around(tmp_path_factory.mktemp("network"))) as network:
        yield network
