"""The components for everyday faults, and the bound on a machine's disk, on the two machines of the folder `faults`."""

import json
import re

import pytest


@pytest.fixture(scope="module")
def project(new_project):
    project = new_project("faults")
    project.drillctl("run")
    return project


@pytest.fixture(scope="module")
def cases(project):
    return project.cases()


def test_each_component_is_injected_confirmed_and_undone(cases):
    case = cases["all at once"]
    assert case.said == "passed: the section brought the lab back, and nothing was lost from notes"
    assert re.match(
        "/srv/notes of one has 0 MiB free; no file can be created in /srv/data of two: it is read-only; "
        r"one answers no ping of two; \d\d of 400 pings from two got no answer; "
        "two cannot send a packet of 1001 bytes; one gets no reply from port 53; ",
        case["fault"]["seen"],
    )
    assert case["outageSeconds"]["notes"] > 0


def test_no_command_cures_a_bad_cable(cases):
    assert cases["a bad cable and no manual step"].said == (
        "failed: the fault is still there: 10 % of the packets lost on two "
        "ends only after a manual step with `does: bring-back`"
    )


def test_a_manual_step_does_and_a_small_disk_outlasts_a_power_cut(cases):
    case = cases["a bad cable, a full disk and a power cut"]
    assert case["result"] == "passed" and case["ledger"]["acknowledged"] > 0
    journal = (case.folder / "journal.jsonl").read_text()
    assert "10 % of the packets lost on two; MTU of 1000 on two" in journal + case.output


def test_a_fault_with_a_time_lasts_that_long(cases):
    case = cases["a partition that ends by itself"]
    assert case["result"] == "passed" and case["recoverySeconds"] >= 8


def test_a_machine_that_writes_without_end_is_stopped(cases):
    stopped = re.match(
        r"unproven: two was stopped, because it wrote (\d+) MiB and `image.disk` is 100 MiB",
        cases["writes without end"].said,
    )
    assert stopped and int(stopped[1]) < 200


def test_a_memory_limit_kills_or_the_case_is_not_run(project, cases):
    if case := cases.get("too little memory"):
        assert case["result"] == "passed" and case["fault"]["seen"].startswith("OOM kills on two: ")
    else:
        (skipped,) = json.loads((project.folder / "evidence/latest/not-run.json").read_text())["cases"]
        assert (skipped["case"], skipped["missingCapabilities"]) == ("too little memory", ["resource-limits"])
        assert "--provider qemu" in skipped["command"]
