"""What only a lab shows of everyday commits. Tests/Swift/Judges/Recordings/everyday.yml has their verdicts."""

from pathlib import Path

import office_changes
import pytest
from post_changes import CHANGES

POST = Path(__file__).parent / "post"


@pytest.mark.lab(minutes=4)
def test_a_new_package_passes_on_one_screen_and_a_note_restarts_nothing(new_project):
    project = new_project(POST)
    office_changes.make("new-package", project, CHANGES)
    printed = project.drillctl("apply")
    assert "1 passed" in printed and "package tree" in printed and len(printed.partition("\n\n")[2].splitlines()) <= 30

    project.commit()
    office_changes.make("only-a-note", project, CHANGES)
    command = project.start("apply", "--verbose")
    printed, _ = command.communicate()
    assert command.returncode == 3, printed
    assert "restarting the machines" not in printed


@pytest.mark.lab(minutes=5)
def test_init_drafts_no_probe_for_a_unit_that_no_boot_starts_or_that_ends(new_project):
    project = new_project(POST)
    project.git("rm", "-rq", "drills", "RECOVERY_MAP.md", "RECOVERY.md")
    for change in "idle-unit", "unit-without-boot":
        office_changes.make(change, project, CHANGES)
    project.edit("site.yml", "  handlers:\n", "    - ansible.builtin.fail: {}\n  handlers:\n")
    own = {"CI": "", "XDG_CONFIG_HOME": str(project.folder.parent)}
    project.drillctl("init", **own)
    try:
        assert "the machines are kept" in project.start("up", **own).communicate()[0]
        project.edit("site.yml", "    - ansible.builtin.fail: {}\n", "")
        project.drillctl("up", **own)
        printed = project.drillctl("init", **own)
    finally:
        project.drillctl("down", "--all", **own)
    assert "has never been rebooted" in printed and "idle on post ends by itself" in printed
    assert "a boot does not start companion on post," in printed
    probes = project.manifest["probes"]
    assert "dovecot on post" in probes and not {"idle on post", "companion on post"} & probes.keys()
