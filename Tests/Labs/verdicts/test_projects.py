"""Several projects on one host, which share the cache and the folder of sandboxes."""

import json
from pathlib import Path

import pytest

SOLO = Path(__file__).parent / "projects"
PROFILE = "drills/solo/profile.yml"

pytestmark = pytest.mark.lab(minutes=2)


@pytest.fixture(scope="module")
def first(new_project, drillctl):
    """A project whose lab is up."""
    project = new_project(SOLO)
    try:
        drillctl(project, "up")
        drillctl(project, "ssh", "box", "touch", "of-the-first")
        yield project
    finally:
        drillctl(project, "down", "--all")


@pytest.fixture
def second(new_project, drillctl):
    project = new_project(SOLO)
    project.edit("RECOVERY.md", "# Recovery", "# Another recovery")
    yield project
    drillctl(project, "down", "--all")


def test_a_lab_keeps_its_files_while_another_project_runs_and_prunes(first, second, drillctl):
    drillctl(second, "run")
    removed = drillctl(second, "cache", "prune", "--all")
    assert drillctl(first, "shell", "--", "head", "-1", "RECOVERY.md") == "# Recovery\n"
    assert drillctl(first, "ssh", "box", "ls") == "of-the-first\n"
    assert removed.count("removed files ") == 1


def test_commands_mean_the_lab_of_their_own_project(first, second, drillctl):
    for command in (["ssh", "box"], ["shell"], ["restore"], ["down"]):
        assert "no lab is up" in drillctl(second, *command, status=2)
    drillctl(second, "up")
    labs = {lab["project"]: lab["id"] for lab in json.loads(drillctl(second, "list", "--json"))}
    other, own = (labs[str(project.folder.resolve())] for project in (first, second))
    assert drillctl(second, "ssh", "box", "ls") == ""
    assert f"{own} is up, and `drillctl watch`" in drillctl(second, "watch", status=2)
    assert "another project" in drillctl(second, "restore", "--sandbox", other, status=2)
    assert drillctl(second, "down", "--all") == f"{own} is down\n"
    assert drillctl(first, "ssh", "box", "ls") == "of-the-first\n"


def test_the_failed_build_of_another_project_is_not_in_the_way(first, second, drillctl):
    second.edit(PROFILE, "mkdir /srv/notes", "exit 1")
    assert "the machines are kept" in drillctl(second, "up", status=2)
    assert drillctl(first, "ssh", "box", "ls") == "of-the-first\n"


def test_doctor_boots_a_machine_beside_a_lab_and_leaves_nothing(first, drillctl):
    assert "one was booted" in drillctl(first, "doctor")
    assert len(json.loads(drillctl(first, "list", "--json"))) == 1


def test_a_user_without_a_password_logs_in_by_key_as_on_debian(first, drillctl):
    add = "sudo useradd --create-home borg && sudo cp -r .ssh /home/borg && sudo chown -R borg /home/borg"
    drillctl(first, "ssh", "box", add)
    assert drillctl(first, "shell", "--", "ssh", "borg@box", "whoami") == "borg\n"
