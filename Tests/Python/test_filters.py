"""What `swift test --filter NAME` selects. No lab is started."""

import json
import re
import subprocess
from pathlib import Path

import pytest

TOP = Path(__file__).parents[2]
TESTS = TOP / ".build/debug/recovery-drillsPackageTests.xctest"


def drills(recovery_map):
    """`drillctl map check` keeps the map's rows equal to the profiles' drills."""
    rows = [[cell.strip() for cell in line.split("|")] for line in (TOP / recovery_map).read_text().splitlines()]
    return {(row[1], row[3]) for row in rows if len(row) > 6 and re.fullmatch(r"[A-Z]\w+", row[3])}


OWN = {name for _, name in drills("RECOVERY_MAP.md")}
LONGHORN = {name for profile, name in drills("Examples/k3s-longhorn/RECOVERY_MAP.md") if profile == "k3s-longhorn"}
SUITES = {f"Drills.{name}/" for name in OWN} | {f"Drills.Longhorn/{name}/" for name in LONGHORN}


@pytest.fixture
def swift_test(tmp_path):
    """Runs the program that `swift test` runs. It finds none of the lab's programs, so no lab can start."""
    (tmp_path / "bash").symlink_to("/bin/bash")

    def run(*options, **variables):
        environment = {"PATH": str(tmp_path), "HOME": str(tmp_path), "DRILL_PROFILE": "cluster"} | variables
        environment |= {"DRILL_RUNS": f"{tmp_path}/runs", "DRILL_EVIDENCE": f"{tmp_path}/evidence"}
        command = [TESTS, "--testing-library", "swift-testing", *options]
        return subprocess.run(
            command, cwd=TOP, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=120
        )

    return run


def test_the_name_of_a_drill_selects_its_suite_and_no_other_drill(swift_test):
    tests = [name for name in swift_test("--list-tests").stdout.splitlines() if name.startswith("Drills.")]
    assert OWN and LONGHORN
    assert [suite for suite in SUITES if not any(test.startswith(suite) for test in tests)] == []
    for name in OWN | LONGHORN:
        assert [test for test in tests if name in test and not re.search(rf"[./]{name}/", test)] == []


def test_the_name_of_a_drill_runs_no_other_test(swift_test, tmp_path):
    stream = tmp_path / "events.jsonl"
    names = "|".join(OWN | LONGHORN | {"Longhorn"})
    swift_test("--filter", names, "--skip", r"^Drills\.", "--event-stream-output-path", stream)
    events = [json.loads(line)["payload"] for line in stream.read_text().splitlines()]
    assert events[-1]["kind"] == "runEnded"
    started = [event["testID"] for event in events if event["kind"] == "testStarted"]
    assert not started, "rename these tests, or their files:\n" + "\n".join(started)


def test_a_drill_of_another_profile_is_one_error_and_nothing_passes(swift_test):
    ended = swift_test("--filter", "Longhorn")
    assert ended.returncode == 1
    assert ended.stdout.count("use k3s-longhorn") == 1
    assert "skipped" in ended.stdout
    assert "passed" not in ended.stdout


def test_without_a_lab_one_case_fails_and_no_suite_passes(swift_test):
    ended = swift_test("--filter", "VaultSeal|NodeKill")
    assert ended.returncode != 0
    assert ended.stdout.count("is not set up") == ended.stdout.count("next: run `make setup`") == 1
    assert "Suite Longhorn skipped" in ended.stdout
    assert re.findall(r"Suite \w+ passed", ended.stdout) == []


def test_the_removed_profile_fails_with_its_advice(swift_test):
    ended = swift_test("--filter", "VaultSeal", DRILL_PROFILE="lab")
    assert ended.returncode != 0
    assert ended.stdout.count("profile `lab` is gone") == 1
