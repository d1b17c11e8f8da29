"""A host that pauses or starves a case is not a wrong runbook, and is no excuse for one."""

import contextlib
import os
import signal
import subprocess
import time
from pathlib import Path

import pytest

STEP = "ssh box sudo /opt/scripts/start.sh"
# Four seconds of work, which does not go on during a pause.
WORK = "for n in $(seq 40); do sleep 0.1; done"
LOAD = f"for n in $(seq {12 * len(os.sched_getaffinity(0))}); do timeout 9 sh -c 'while :; do :; done' & done; wait"


def drill(new_project, step, meanwhile, timeout="8s"):
    """Runs a case with this step, and calls `meanwhile` with the run's process when the step has begun."""
    project = new_project("box")
    project.edit("RECOVERY.md", STEP, step)
    project.edit("drills/box/profile.yml", "  Start:\n", f"  Start:\n    stepTimeout: {timeout}\n")
    run = project.start("run", "Start", "--case", "stopped", "--verbose")
    for line in run.stdout:
        print(line, end="")
        if "Start the app." in line and meanwhile:
            meanwhile(run.pid)
            meanwhile = None
    run.wait()
    return "{result}: {reason}".format(**project.cases()["stopped"].verdict)


def pause(pid):
    """Stops a process and all below it for ten seconds."""
    time.sleep(1.5)
    family = [pid]
    try:
        for member in family:
            with contextlib.suppress(OSError):
                os.kill(member, signal.SIGSTOP)
                for children in Path(f"/proc/{member}/task").glob("*/children"):
                    family += map(int, children.read_text().split())
        time.sleep(10)
    finally:
        for member in reversed(family):
            with contextlib.suppress(OSError):
                os.kill(member, signal.SIGCONT)


def test_a_step_that_is_paused_beyond_its_deadline_is_unproven(new_project):
    said = drill(new_project, f"{WORK}; {STEP}", pause)
    assert said.startswith("unproven: the time ran out while this host was suspended or paused, which took 1")
    assert "did not end within 8" in said


def test_a_write_that_it_has_lost_before_still_fails(new_project):
    assert drill(new_project, f"ssh box sudo rm /var/lib/letters/1; {WORK}", pause).startswith("failed: ")


def test_so_does_a_wrong_command(new_project):
    assert drill(new_project, f"{WORK}; false", pause, timeout="1m").startswith("failed: RECOVERY.md:8: exit status 1")


@pytest.mark.alone
def test_the_load_of_other_programs_is_an_excuse(new_project):
    said = drill(new_project, "sleep 20", lambda _: subprocess.run(["bash", "-c", LOAD]))
    assert said.startswith("unproven: the time ran out while this host was busy with other work")


@pytest.mark.alone
def test_the_sandboxs_own_load_is_not(new_project):
    assert drill(new_project, LOAD, None).startswith("failed: RECOVERY.md:8: did not end within 8")
