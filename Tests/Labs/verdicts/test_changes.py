"""The gate that `init` drafts applies each change, and CI decides the same from the evidence alone."""

import os
import re
import shutil
import subprocess
from pathlib import Path

import office_changes
import pytest

LAB = Path(__file__).parent / "office"

pytestmark = pytest.mark.lab(minutes=8)


@pytest.fixture(scope="module")
def project(new_project):
    """The lab with its own drills, and with the rules, the policy and the key of `init`."""
    project = new_project(LAB)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("XDG_CONFIG_HOME", str(project.folder.parent))
        shutil.rmtree(project.folder / "drills")
        project.drillctl("init")
        project.git("checkout", "--", ".")
        # The lab's own manifest has no fidelity gate.
        project.edit(".gate/policy.yml", ", Idempotence]", "]")
        project.commit()
        project.git("branch", "base")
        yield project


def gate(project, *options):
    """What `drillctl gate` prints, after `drill-gate` has decided the same in a clone."""
    printed = project.drillctl("gate", "--base", "base", *options)
    clone = project.folder.parent / "ci"
    shutil.rmtree(clone, ignore_errors=True)
    project.git("clone", "--quiet", ".", clone)
    program = Path(os.environ["DRILLCTL"]).with_name("drill-gate")
    command = [program, "--repository", clone, "--base", "origin/base", "--require-signature"]
    decision = subprocess.run(command, capture_output=True, text=True).stdout.replace("origin/base", "base")
    assert decision and decision in printed, decision
    return decision


def commit(project, change):
    project.git("switch", "--quiet", "--create", change, "base")
    office_changes.make(change, project)
    project.commit()


def test_a_declared_loss_needs_an_approval_and_the_drill_that_restores_that_data(project):
    commit(project, "empty-column")
    refusal = gate(project, "--run", "--may-differ", "office: column customers.fax")
    assert refusal.startswith("refused") and re.search(
        r"- office: column customers.fax +dropped.*\(declared\)", refusal
    )
    assert "passed  data deleted" in refusal
    assert gate(project, "--approve", re.search(r"--approve (\w+)", refusal)[1]).startswith("accepted")


def test_no_time_is_spent_on_a_machine_that_stays_off(new_project):
    project = new_project(LAB)
    assert "books on office: office is still off" in project.drillctl("mutate", "PowerCut", "--only", "empty")
