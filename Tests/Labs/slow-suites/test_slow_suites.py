"""The Swift tests that `make test` leaves out, in the groups of slow.txt."""

import re
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[3]
SLOW = re.findall(r"(?m)^([a-z-]+) +(\S+)$", Path(__file__).with_name("slow.txt").read_text())
MINUTES = {"containers": 3, "documents": 0.5, "gate": 3, "plays": 2, "qemu": 0.5, "small-labs": 3, "stores": 2}


def run(patterns):
    subprocess.run(["Scripts/test.sh", "--filter", "|".join(patterns)], cwd=ROOT, check=True)


def patterns_of(group):
    return [pattern for name, pattern in SLOW if name == group]


@pytest.mark.always
@pytest.mark.lab(minutes=3)
def test_the_isolation():
    couplings = (ROOT / "Tests/Swift/Boundary/Hostile/COUPLINGS.md").read_text()
    named = re.findall(r"`(\w+Tests\.\w+/\w+\()", couplings)
    run([*patterns_of("isolation"), *map(re.escape, named)])
    on_request = "ContainerProviderTests.VirtualMachineTests"
    subprocess.run(["Scripts/dev/wall-proof.py", ".build/events.jsonl", on_request], cwd=ROOT, check=True)


@pytest.mark.parametrize(
    "group",
    [pytest.param(name, marks=pytest.mark.lab(minutes=MINUTES[name])) for name in dict(SLOW) if name != "isolation"],
)
def test_the_group(group):
    run(patterns_of(group))
