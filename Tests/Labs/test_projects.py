"""Several projects on one host, which share the cache and the folder of sandboxes."""

import json
import os
import subprocess
import tempfile

import pytest

from Tests.Labs.project import CACHE, DRILLCTL


@pytest.fixture(scope="module")
def new_box(new_project):
    """Its projects have a cache of their own, since a test prunes it. Unlike CI, they keep a failed build."""
    with tempfile.TemporaryDirectory(dir="/var/tmp") as cache:
        # This saves building an image. Only root may link to files of subordinate ids.
        if os.getuid() == 0 and CACHE.exists() and CACHE.stat().st_dev == os.stat(cache).st_dev:
            for image in CACHE.glob("image/" + "?" * 16):
                subprocess.run(["cp", "-al", "--parents", image.relative_to(CACHE), cache], cwd=CACHE, check=True)

        def new():
            project = new_project("box")
            project.variables = {"CI": "", "DRILL_CACHE": cache}
            return project

        yield new
        subprocess.run([DRILLCTL, "cache", "prune", "--all"], env=os.environ | {"DRILL_CACHE": cache}, check=True)


@pytest.fixture(scope="module")
def first(new_box):
    """A project whose lab is up."""
    project = new_box()
    with project.up():
        project.drillctl("ssh", "box", "touch", "of-the-first")
        yield project


@pytest.fixture
def second(new_box):
    project = new_box()
    project.edit("RECOVERY.md", "# Recovery", "# Another recovery")
    yield project
    project.drillctl("down", "--all")


def test_a_lab_keeps_its_files_while_another_project_runs_and_prunes(first, second):
    second.drillctl("run", "Careful", status=0)
    removed = second.drillctl("cache", "prune", "--all")
    assert first.drillctl("shell", "--", "head", "-1", "RECOVERY.md") == "# Recovery\n"
    assert first.drillctl("ssh", "box", "ls") == "of-the-first\n"
    assert removed.count("removed files ") == 1


def test_commands_mean_the_lab_of_their_own_project(first, second):
    for command in (["ssh", "box"], ["shell"], ["restore"], ["down"]):
        assert "no lab is up" in second.drillctl(*command, status=2)
    second.drillctl("up")
    labs = {lab["project"]: lab["id"] for lab in json.loads(second.drillctl("list", "--json"))}
    other, own = (labs[str(project.folder.resolve())] for project in (first, second))
    assert second.drillctl("ssh", "box", "ls") == ""
    assert f"{own} is up, and `drillctl watch`" in second.drillctl("watch", status=2)
    assert "another project" in second.drillctl("restore", "--sandbox", other, status=2)
    assert second.drillctl("down", "--all") == f"{own} is down\n"
    assert first.drillctl("ssh", "box", "ls") == "of-the-first\n"


def test_the_failed_build_of_another_project_is_not_in_the_way(first, second):
    second.edit(second.manifest_file, "mkdir /srv/notes", "exit 1; mkdir")
    assert "the machines are kept" in second.drillctl("up", status=2)
    assert first.drillctl("ssh", "box", "ls") == "of-the-first\n"


def test_doctor_boots_a_machine_beside_a_lab_and_leaves_nothing(first):
    assert "one was booted" in first.drillctl("doctor")
    assert len(json.loads(first.drillctl("list", "--json"))) == 1


def test_a_user_without_a_password_logs_in_by_key_as_on_debian(first):
    add = "sudo useradd --create-home borg && sudo cp -r .ssh /home/borg && sudo chown -R borg /home/borg"
    first.drillctl("ssh", "box", add)
    assert first.drillctl("shell", "--", "ssh", "borg@box", "whoami") == "borg\n"
