"""The product as a user runs it from this checkout. Each command fails by its exit status."""

import os
import subprocess
from pathlib import Path

import pytest
import yaml

ROOT = Path(__file__).parents[3]
#: CI drills VaultSeal each time.
DRILLS = sorted(yaml.safe_load((ROOT / "Fixtures/cluster/profile.yml").read_text())["drills"].keys() - {"VaultSeal"})


def run(*command):
    subprocess.run(command, cwd=ROOT, env=os.environ | {"CI": "true"}, stdin=subprocess.DEVNULL, check=True)


@pytest.mark.lab(minutes=3)
def test_the_tutorial_with_the_package():
    run("make", "tutorial", "DEBUG=1")


@pytest.mark.lab(minutes=3)
def test_the_gate_with_two_repositories():
    run("Scripts/dev/test-promotion.sh")


@pytest.mark.parametrize("drill", [pytest.param(name, marks=pytest.mark.lab(minutes=2)) for name in DRILLS])
def test_one_case_of_cluster(drill):
    run(os.environ["DRILLCTL"], "run", "--profile", "cluster", "--one-each", drill)


@pytest.mark.lab(minutes=3)
def test_the_fidelity_gates_of_cluster():
    run(os.environ["DRILLCTL"], "run", "--profile", "cluster", "Idempotence", "Parity", "Plan")


@pytest.mark.lab(minutes=7)
def test_the_canary_of_cluster():
    run(os.environ["DRILLCTL"], "run", "--profile", "cluster", "Canary")
