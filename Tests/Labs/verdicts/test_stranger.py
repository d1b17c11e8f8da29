"""A repository with playbooks in its runbook, a replica and an outside server gets right verdicts from its drafts."""

import re
from pathlib import Path

import pytest

pytestmark = pytest.mark.lab(minutes=8)


@pytest.fixture(scope="module")
def drafted(new_project):
    """The project, and what the second `init` has printed. Git ignores its inventory."""
    project = new_project(Path(__file__).parent / "stranger")
    (project.folder / ".gitignore").write_text("/hosts\n")
    project.git("rm", "--cached", "hosts")
    project.drillctl("init", XDG_CONFIG_HOME=str(project.folder.parent))
    printed = project.draft()
    project.commit()
    return project, printed


def only_case(project, drill):
    project.drillctl("run", drill)
    (case,) = project.cases().values()
    return case


def test_a_replica_is_no_second_store(drafted):
    stores = drafted[0].manifest["stores"]
    # YAML 1.1 reads `on` as true.
    assert {name: store[True] for name, store in stores.items()} == {"pages": ["db", "spare"], "redis": "db"}


def test_another_section_is_the_backup(drafted):
    project, printed = drafted
    (case,) = project.manifest["drills"]["RestoreTheNotes"]["cases"]
    assert case["backup"] == {"use": "section.follow", "section": "Take a backup"}
    assert re.search(r'Redis +"Take a backup" \(nothing schedules it\)', printed)


@pytest.mark.parametrize("drill", ["RestoreTheNotes", "RestoreThePages"])
def test_the_drafted_drill_passes(drafted, drill):
    case = only_case(drafted[0], drill)
    assert (case["case"], case["result"]) == ("data deleted", "passed"), case.said


@pytest.mark.parametrize(
    ("step", "verdict"),
    [
        ('tool=unrar; ssh db "$tool"', "unproven: .*the lab has never had the program unrar"),
        ("ansible-playbook -i nobody, restore.yml", "failed: .*its plays match no host"),
        ("ansible-playbook --inventory=old restore.yml", "failed: .*the inventory old does not exist"),
    ],
    ids=["program", "no host", "no inventory"],
)
def test_the_runbook_is_blamed_only_for_its_own_faults(drafted, step, verdict):
    project, _ = drafted
    project.git("checkout", "RECOVERY.md")
    project.edit("RECOVERY.md", "ansible-playbook -i hosts restore.yml", step)
    assert re.match(verdict, only_case(project, "RestoreTheNotes").said)


def test_a_step_that_gets_its_inventory_from_the_sandbox_is_unproven(drafted):
    project, _ = drafted
    project.git("checkout", "RECOVERY.md")
    project.edit("RECOVERY.md", "ansible-playbook -i hosts restore.yml", "cd ~ && ansible-playbook ~/lab/restore.yml")
    case = only_case(project, "RestoreTheNotes")
    assert case.said.startswith("unproven: RECOVERY.md:16: Ansible has found its inventory only")


def test_a_failed_build_lists_the_failed_units(new_project):
    project = new_project(Path(__file__).parent / "projects")
    step = "{on: box, run: 'systemd-run --unit=broken --wait sh -c \"echo no such locale; sleep 1; false\"'}"
    project.edit("drills/solo/profile.yml", "provision:\n", f"provision:\n  - {step}\n")
    printed, _ = project.start("checkpoint").communicate()
    assert re.search("(?s)the unit broken.service has failed on box.*no such locale", printed), printed
