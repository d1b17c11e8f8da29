"""What becomes of all that a fault has hit, on the one machine of the folder `hit`."""

from pathlib import Path

import pytest

LAB = Path(__file__).parent / "hit"
PROFILE = "drills/box/profile.yml"
LOG = "box: folder /var/lib/diary/wal"

pytestmark = pytest.mark.lab(minutes=1)


def states(case):
    return {one["what"]: one["state"] for one in case["survey"]["hit"]}


@pytest.mark.always
def test_what_was_not_seen_is_unproven_and_what_came_back_different_fails(new_project):
    project = new_project(LAB)
    project.drillctl("run")
    log, key = project.cases()["log deleted"], project.cases()["key deleted"]
    assert log.said.startswith(f"unproven: {LOG} was destroyed or changed")
    assert log.notes.index("baseline: {") < log.notes.index('mayDiffer: ["box: only content of folder')
    assert states(log) == {"box: folder /var/lib/diary": "not seen", "box: folder /etc/diary": "back"}
    assert key.said.startswith("failed: box: file /etc/diary/key has different content")
    assert project.drillctl("verify").endswith("\nverified\n")


def test_a_baseline_command_can_show_it(new_project):
    project = new_project(LAB)
    project.edit(PROFILE, "settle:", f'baseline: {{"{LOG}": {{on: box, run: grep -rh old /var/lib/diary}}}}\nsettle:')
    project.drillctl("run", "Restore")
    case = project.cases()["log deleted"]
    assert case["result"] == "passed" and set(states(case).values()) == {"back"}


def test_a_dump_can_show_it(new_project):
    project = new_project(LAB)
    entry = "{on: box, folders: /var/lib/diary/wal, run: grep -rh old /var/lib/diary}"
    project.edit(PROFILE, "settle:", f"baseline: {{Diary: {entry}}}\nsettle:")
    project.drillctl("run", "Restore")
    case = project.cases()["log deleted"]
    assert case["result"] == "passed" and states(case)["box: server Diary"] == "back"


def test_a_baseline_that_differs_is_counted_and_not_quoted(new_project):
    project = new_project(LAB)
    project.edit(PROFILE, "settle:", "baseline: {key: {on: box, run: echo hid''den $(cksum /etc/diary/key)}}\nsettle:")
    project.drillctl("run", "NewKey")
    case = project.cases()["key deleted"]
    assert case.said.endswith("key is not as before the fault: it has lost 1 of its 1 lines, and gained 1")
    assert not any(b"hidden" in file.read_bytes() for file in case.folder.iterdir() if file.is_file())


def test_lost_data_fails_under_schema_3_too(new_project):
    project = new_project(LAB)
    project.edit(PROFILE, "schema: 4", "schema: 3")
    project.drillctl("run", "NewKey")
    assert project.cases()["key deleted"].said.startswith("failed: box: file /etc/diary/key has different content")


def test_a_change_that_keeps_size_and_time_fails(new_project):
    project = new_project(LAB)
    change = "cd /etc/diary; touch -r key /run/time; printf T 1<>key; touch -r /run/time key}"
    project.edit(PROFILE, "rm -r /etc/diary}", change)
    project.edit("RECOVERY.md", "sudo mkdir /etc/diary && echo another key | sudo tee /etc/diary/key && ", "")
    project.drillctl("run", "NewKey")
    assert project.cases()["key deleted"].said.startswith("failed: box: file /etc/diary/key has different content")
