"""Disks that are slow, are stuck, or lose what was not flushed, on the one VM of the folder `disks`."""

import os

import pytest

pytestmark = pytest.mark.skipif(os.environ.get("VMS") != "1", reason="on purpose: VMS=1 asks for virtual machines")


@pytest.fixture(scope="module")
def cases(new_project):
    project = new_project("disks")
    project.drillctl("run")
    return project.cases()


@pytest.mark.parametrize("name", ["slow", "stuck"])
def test_a_stalled_disk_is_confirmed_and_ends_with_the_power(cases, name):
    assert cases[name]["result"] == "passed", cases[name].said
    assert cases[name]["fault"]["seen"] == "box has not read a mebibyte from its disk in 15 s"


def test_a_section_that_leaves_the_disk_slow_fails(cases):
    assert cases["slow and never switched off"]["result"] == "failed"


def test_a_power_cut_loses_only_writes_that_were_not_flushed(cases):
    assert cases["flushed"]["result"] == "passed", cases["flushed"].said
    assert (cases["not flushed"]["result"], cases["not flushed"]["cause"]) == ("failed", "ledger")
