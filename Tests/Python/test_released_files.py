"""All that a release has stored opens whole. Tests/Labs/test_released.py drills the oldest project."""

import json
import re

import pytest

from Tests.Support.released import NEXT_DAY, PROJECTS, RELEASED, WITH_EVIDENCE, Shop


@pytest.mark.parametrize("name", PROJECTS)
def test_its_manifest_runbook_map_and_gate_are_valid(name, tmp_path):
    assert Shop(name, tmp_path).run(f'{NEXT_DAY} "$DRILLCTL" validate') == "sandbox: valid\n"


@pytest.mark.parametrize("name", WITH_EVIDENCE)
def test_its_evidence_verifies_and_each_case_is_reported(name, tmp_path):
    shop = Shop(name, tmp_path)
    verified = shop.run('"$DRILLCTL" verify --json --key .gate/keys/*.pub')
    files = sorted(shop.folder.glob("evidence/2*/*/*/verdict.json"))
    reports = {run: shop.report(run) for run in {file.parents[2].name for file in files}}
    assert files
    for file in files:
        verdict, run = json.loads(file.read_text()), file.parents[2].name
        assert str(file.parent.relative_to(shop.folder / "evidence")) in verified
        assert verdict["case"] in reports[run]
        if "redis-cache.service" in verdict["reason"]:
            assert "redis-cache.service" in reports[run]


@pytest.mark.parametrize("name", WITH_EVIDENCE)
def test_the_gate_reads_its_branch_and_asks_for_a_verdict_of_this_version(name, tmp_path):
    said = Shop(name, tmp_path).run(f'rm -r evidence/*; ! {NEXT_DAY} "$DRILLCTL" gate --require-signature')
    assert said.startswith("refused: a verdict is missing for ")
    assert re.search(r"since run \S+ these changed: the version of drillctl\n", said)


def test_the_effects_of_a_change_are_reported(tmp_path):
    shop = Shop("effects-shop", tmp_path)
    assert "/etc/redis/redis.conf" in shop.report(shop.run("ls -d evidence/*/Apply").split("/")[1])


@pytest.mark.parametrize(
    ("record", "verdict"),
    [
        ("kept-record", "failed: RedisIsDown / killed: RECOVERY.md:8: exit status 5"),
        ("answers-record", "failed: Apply / the change: the change does not survive a boot: redis-server on store"),
    ],
)
def test_a_kept_record_gets_the_same_verdict(record, verdict, tmp_path):
    script = f'zcat "{RELEASED}/{record}.json.gz" >../record.json; ! "$DRILLCTL" recheck ../record.json'
    assert verdict in Shop("shop", tmp_path).run(script)
