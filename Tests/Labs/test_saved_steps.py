"""A build starts from the last saved step whose files are unchanged."""

import re
import uuid

import pytest

SHOW = "ssh box cat /srv/build /srv/base/motd /srv/policy; cat ~/build; ssh box stat -c %i /var/lib/containerd/*/*"


@pytest.fixture
def project(new_project):
    """A project whose first step is in no cache."""
    project = new_project("steps")
    project.edit("base.yml", "- hosts", f"# {uuid.uuid4()}\n- hosts")
    return project


def built(project):
    """What `up` has printed, and what the lab then has."""
    with project.up() as printed:
        return printed, project.drillctl("shell", "--", "sh", "-ec", SHOW).split()[-5:]


def test_an_edit_repeats_only_the_steps_that_can_read_it(project):
    _, (build, *_, inode) = built(project)

    project.edit("policies/app.hcl", "first", "second")
    printed, lab = built(project)
    assert "run base.yml" not in printed
    assert lab == [build, "first", "second", build, inode]

    project.edit("base/motd", "first", "third")
    printed, lab = built(project)
    assert "run base.yml" in printed
    assert lab[0] != build and lab[1:3] == ["third", "second"]


@pytest.mark.parametrize(
    "task",
    [
        "copy: {src: policies, dest: /srv}",
        "debug: {msg: \"{{ lookup('file', 'policies/app.hcl') }}\"}",
    ],
)
def test_a_step_cannot_read_what_it_has_not_declared(project, task):
    project.edit("base.yml", "  tasks:\n", f"  tasks:\n    - {task}\n")
    printed = project.drillctl("checkpoint", status=2)
    assert "profile.yml:11: provision.reads: this step may not read policies/app.hcl; add it here" in printed


def test_a_failed_build_lists_the_failed_units(project):
    step = "{on: box, run: 'systemd-run --unit=broken --wait sh -c \"echo no such locale; sleep 1; false\"'}"
    project.edit(project.manifest_file, "provision:\n", f"provision:\n  - {step}\n")
    printed = project.drillctl("checkpoint", status=2)
    assert re.search("(?s)the unit broken.service has failed on box.*no such locale", printed)
