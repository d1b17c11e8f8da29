"""The shop's project as d273c50 wrote it, with `schema: 1`: it still passes, and its wrong verdicts are corrected."""

from pathlib import Path

import pytest

SHOP = Path(__file__).parents[2] / "Released/shop"
PROFILE = "drills/sandbox/profile.yml"

STOP = "{on: store, run: systemctl stop redis-server}"
TIMER = "systemd-run --on-active=4 --timer-property=AccuracySec=1s systemctl start redis-server"
STOP_FOR_A_WHILE = f"{{on: store, run: systemctl stop redis-server; {TIMER}}}"
DOWN = '{on: front, run: "! redis-cli -h store ping"}'
LOGGED = "{on: store, run: journalctl --unit redis-server --since -1min | grep Stopped, within: 2s}"
MARKED = "{on: store, run: test -e /run/broken, within: 2s}"
START = "```sh\nssh store sudo systemctl start redis-server\n```"

# By case: the fault, its confirmation, and the section.
CASES = {
    "Logged": (STOP, LOGGED, START),
    "Unseen": ("{on: store, run: touch /run/broken}", MARKED, START),
    "Console": (STOP_FOR_A_WHILE, DOWN, "```console\n$ ssh store sudo systemctl start redis-server\n```"),
    "Missing": (STOP_FOR_A_WHILE, DOWN, "```sh\nrestart-redis\n```"),
}

pytestmark = [pytest.mark.lab(minutes=2), pytest.mark.usefixtures("release")]


def test_it_still_passes(new_project):
    project = new_project(SHOP)
    project.drillctl("run")
    assert [case["result"] for case in project.cases().values()] == ["passed"]


@pytest.fixture(scope="module")
def cases(new_project):
    project = new_project(SHOP)
    project.edit(PROFILE, "  reading: wide", "  shell: as typed")
    for name, (inject, confirm, block) in CASES.items():
        drill = f"  {name}:\n    cases:\n      - {{name: {name}, inject: {inject}, confirm: {confirm}}}\n"
        project.edit(PROFILE, "\ndrills:\n", f"\ndrills:\n{drill}")
        row = f"| sandbox | {name} | {name} | {name} | recovery | 15 min | 0 writes | - | - | - | - |\n"
        project.edit("RECOVERY_MAP.md", "|---" * 11 + "|\n", "|---" * 11 + f"|\n{row}")
        with (project.folder / "docs/RECOVERY.md").open("a") as runbook:
            runbook.write(f"\n## {name}\n\n{block}\n")
    project.drillctl("run", *CASES)
    return project.cases()


def test_a_confirm_that_still_holds_is_a_note_if_a_probe_saw_the_fault(cases):
    assert cases["Logged"]["result"] == "passed"
    assert "With `schema: 2` this case would not pass: the fault is still there" in cases["Logged"].notes


def test_it_leaves_the_case_unproven_if_none_did(cases):
    assert cases["Unseen"].said.startswith("unproven: the fault is still there")


def test_a_section_without_a_step_shows_nothing(cases):
    assert cases["Console"].said.startswith("unproven: no step of the section ran")


def test_nor_does_one_whose_only_command_fails(cases):
    assert cases["Missing"].said.startswith("unproven: no step of the section succeeded")
    assert "`restart-redis` failed with exit status 127" in cases["Missing"].notes
