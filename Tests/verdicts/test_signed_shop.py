"""The shop as a29ae56 wrote it, with `schema: 2` and an evidence branch: it verifies, and passes again."""

import os
import subprocess
from pathlib import Path

import pytest
from test_released import release  # noqa: F401

BUNDLE = Path(__file__).parent.parent / "released/signed-shop.bundle"
#: Verdicts count for 40 days, so the gate is asked on the day after these.
NEXT_DAY = "2026-12-29"


@pytest.fixture
def shell(tmp_path):
    """Runs a script that must succeed in a clone with the evidence unpacked, and returns what it has printed."""
    variables = {name: value for name, value in os.environ.items() if name != "CI"}
    variables |= {"XDG_CONFIG_HOME": str(tmp_path / "config"), "DRILL_PROFILE": "sandbox"}

    def run(script):
        command = ["bash", "-eo", "pipefail", "-c", script]
        ended = subprocess.run(command, cwd=tmp_path / "shop", env=variables, input="", capture_output=True, text=True)
        assert ended.returncode == 0, ended.stdout + ended.stderr
        return ended.stdout

    subprocess.run(["git", "clone", "--quiet", "--branch", "limit-memory", BUNDLE, tmp_path / "shop"], check=True)
    run("git archive origin/drill-evidence | tar --extract --directory evidence")
    return run


def test_its_evidence_verifies_with_its_key(shell):
    assert "RedisIsDown" in shell('"$DRILLCTL" verify --json --key .gate/keys/*.pub')


def test_the_gate_reads_its_branch_and_asks_for_a_verdict_of_this_version(shell):
    gate = f'faketime --exclude-monotonic {NEXT_DAY} "$DRILLCTL" gate --require-signature'
    said = shell(f"rm -r evidence/*; ! {gate}")
    assert said.startswith("refused: 1 file of class ansible")
    assert "since run 20261228T112719Z-c04b these changed: the version of drillctl\n" in said


def test_it_still_passes_and_its_trail_goes_on(shell):
    assert "1 passed, 0 failed, 0 unproven" in shell('CI=true "$DRILLCTL" run; "$DRILLCTL" verify')
