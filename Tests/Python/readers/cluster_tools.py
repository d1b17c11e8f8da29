"""Gives a test's machine the programs of profile `cluster`, in the builds that its tools.lock pins."""

import json
import os
import platform
import shutil
import subprocess
import tempfile
from pathlib import Path

import pytest

TOP = Path(__file__).parents[3]
CACHE = Path(os.environ.get("DRILL_CACHE") or Path.home() / ".cache/recovery-drills")


def fetch(package, programs):
    """The folder in the cache that has these programs. The first call downloads them."""
    pins = json.loads((TOP / "Fixtures/cluster/tools.lock").read_text())["linux-64"]
    key, pin = next((key, pin) for key, pin in pins.items() if key.startswith(f"{package}="))
    folder = CACHE / "tools" / f"{package}-{pin['sha256'][:12]}"
    if not all((folder / name).exists() for name in programs):
        make_venv = ["bash", "Scripts/dev/python-venv.sh", "rattler", "Tests/Python/readers/requirements.txt"]
        python = subprocess.check_output(make_venv, cwd=TOP, text=True).strip() + "/bin/python"
        with tempfile.TemporaryDirectory(dir=folder.parent) as scratch:
            prefix, spec = Path(scratch, "prefix"), f"{key.replace('=', ' ==')} {pin['build']}"
            subprocess.run(
                [python, TOP / "Sources/Python/components/install.py", prefix, prefix, scratch, spec], check=True
            )
            (record,) = prefix.glob("conda-meta/*.json")
            assert json.loads(record.read_text())["sha256"] == pin["sha256"]
            folder.mkdir(exist_ok=True)
            for name in programs:
                (prefix / "bin" / name).rename(folder / name)
    return folder


def install(machine, package, *programs):
    """Puts programs of a package into /usr/local."""
    if platform.machine() != "x86_64":
        pytest.skip(f"on purpose: tools.lock pins {package} only for x86-64")
    folder = fetch(package, programs)
    for name in programs:
        try:
            os.link(folder / name, machine.root / "run" / name)
        except OSError:
            shutil.copy(folder / name, machine.root / "run")
        machine.run(f"ln -s /run/{name} /usr/local")
