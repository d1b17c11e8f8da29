"""The shop as eight releases wrote it, each with an evidence branch: it verifies, and passes again."""

import os
import re
import subprocess
from pathlib import Path

import pytest

RELEASED = Path(__file__).parents[2] / "Released"
#: Verdicts count for 40 days, so the gate is asked on the day after the newest of these.
NEXT_DAY = "2027-01-06"

pytestmark = [pytest.mark.lab(minutes=8), pytest.mark.usefixtures("release")]


def bundles(*names):
    return [f"{name}-shop.bundle" for name in names]


@pytest.fixture(params=sorted(bundle.name for bundle in RELEASED.glob("*.bundle")))
def shell(request, tmp_path):
    """Runs a script that must succeed in a clone with the evidence unpacked, and returns what it has printed."""
    variables = {name: value for name, value in os.environ.items() if name != "CI"}
    variables |= {"XDG_CONFIG_HOME": str(tmp_path / "config"), "DRILL_PROFILE": "sandbox"}

    def run(script):
        command = ["bash", "-eo", "pipefail", "-c", script]
        ended = subprocess.run(command, cwd=tmp_path / "shop", env=variables, input="", capture_output=True, text=True)
        assert ended.returncode == 0, ended.stdout + ended.stderr
        return ended.stdout

    bundle = RELEASED / request.param
    subprocess.run(["git", "clone", "--quiet", "--branch", "limit-memory", bundle, tmp_path / "shop"], check=True)
    run("git archive origin/drill-evidence | tar --extract --directory evidence")
    return run


def test_its_evidence_verifies_with_its_key(shell):
    assert "RedisIsDown" in shell('"$DRILLCTL" verify --json --key .gate/keys/*.pub')


def test_the_gate_reads_its_branch_and_asks_for_a_verdict_of_this_version(shell):
    gate = f'faketime --exclude-monotonic {NEXT_DAY} "$DRILLCTL" gate --require-signature'
    said = shell(f"rm -r evidence/*; ! {gate}")
    assert said.startswith("refused: 1 file of class ansible")
    assert re.search(r"since run \S+ these changed: the version of drillctl\n", said)


@pytest.mark.parametrize("shell", bundles("bad-night"), indirect=True)
def test_its_bad_night_is_reported_and_passes_again(shell):
    run = shell("ls -d evidence/*/RedisIsDown/*struck-twice*").split("/")[1]
    assert "struck twice" in shell(f'"$DRILLCTL" report --run {run} --out ../report.html; cat ../report.html')
    assert "3 passed, 0 failed, 0 unproven" in shell('CI=true "$DRILLCTL" run RedisIsDown --bad-night')


@pytest.mark.parametrize("shell", bundles("baseline", "quiet", "effects", "answers", "outages"), indirect=True)
def test_its_failure_is_reported_and_its_other_drills_pass_again(shell):
    run = shell("""grep -lE '"cause" ?: ?"section"' evidence/*/RedisIsDown/*/verdict.json""").split("/")[1]
    assert "redis-cache.service" in shell(f'"$DRILLCTL" report --run {run} --out ../report.html; cat ../report.html')
    assert "2 passed, 0 failed, 0 unproven" in shell('CI=true "$DRILLCTL" run PowerCut TheCartsAreGone')
    assert shell("git status --porcelain") == ""


@pytest.mark.parametrize("shell", bundles("quiet", "effects", "answers", "outages"), indirect=True)
def test_its_harmless_change_still_passes(shell):
    assert "1 passed, 0 failed, 0 unproven" in shell('CI=true "$DRILLCTL" apply --base origin/main')


@pytest.mark.parametrize("shell", bundles("effects"), indirect=True)
def test_its_effects_are_reported_and_its_kept_record_gets_the_same_verdict(shell):
    run = shell("ls -d evidence/*/Apply").split("/")[1]
    report = shell(f'"$DRILLCTL" report --run {run} --out ../report.html; cat ../report.html')
    assert "/etc/redis/redis.conf" in report
    said = shell(f'zcat "{RELEASED}/kept-record.json.gz" >../record.json; ! "$DRILLCTL" recheck ../record.json')
    assert "failed: RedisIsDown / killed: RECOVERY.md:8: exit status 5" in said


@pytest.mark.parametrize("shell", bundles("answers"), indirect=True)
def test_its_kept_record_with_answers_gets_the_same_verdict(shell):
    said = shell(f'zcat "{RELEASED}/answers-record.json.gz" >../record.json; ! "$DRILLCTL" recheck ../record.json')
    assert "failed: Apply / the change: the change does not survive a boot: redis-server on store" in said


def test_it_still_passes_and_its_trail_goes_on(shell):
    shell(f'faketime --exclude-monotonic {NEXT_DAY} "$DRILLCTL" validate')
    assert "1 passed, 0 failed, 0 unproven" in shell('CI=true "$DRILLCTL" run RedisIsDown; "$DRILLCTL" verify')
