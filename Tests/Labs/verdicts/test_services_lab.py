"""The lab `services`: what `init` drafts for it, and that its machine shows a dead service without a probe."""

from pathlib import Path

import office_changes
import pytest
from services_changes import CHANGES

SERVICES = Path(__file__).parent / "services"


@pytest.mark.lab(minutes=3)
def test_init_drafts_a_probe_for_a_script_and_names_its_udp_port(new_project):
    project = new_project(SERVICES)
    drafted = project.manifest["probes"]
    project.git("rm", "-rq", "drills", "RECOVERY_MAP.md")
    project.drillctl("init")
    assert "not covered: nobody asks UDP port 7007 on box (beacon)" in project.draft()
    assert project.manifest["probes"] == drafted and "beacon on box" in drafted


@pytest.mark.lab(minutes=3)
def test_a_dead_unit_and_a_dead_script_fail_without_a_probe(new_project):
    project = new_project(SERVICES)
    office_changes.make("three-die", project, CHANGES)
    project.drillctl("apply")
    (case,) = project.cases().values()
    assert case["result"] == "failed", case.said
    for words in "notes-index.service has died: ModuleNotFoundError", "beacon.service has died":
        assert words in case["reason"]
