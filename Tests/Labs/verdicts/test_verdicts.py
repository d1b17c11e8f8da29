"""Cases that must not pass, and what their evidence must say, on the one machine of the folder `lab`."""

import re
from pathlib import Path

import pytest

LAB = Path(__file__).parent / "lab"

pytestmark = pytest.mark.lab(minutes=4)


@pytest.fixture(scope="module")
def project(new_project):
    project = new_project(LAB)
    project.printed = project.drillctl("run")
    return project


@pytest.fixture(scope="module")
def cases(project):
    return project.cases()


def test_a_good_section_passes_and_says_what_no_store_noticed(cases):
    case = cases["stopped"]
    assert case.said == "passed: the section brought the lab back, and nothing was lost from notes"
    assert "No store noticed the fault" in case.notes
    assert case["longestGapSeconds"]["notes"] > 0


def test_a_fault_that_is_still_there_fails(cases):
    case = cases["still broken"]
    assert case.said.startswith("failed: the fault is still there: GET http://box:8080/broken")
    assert case["recoverySeconds"] is None


@pytest.mark.parametrize(
    ("name", "words"),
    [("silent before the fault", "gave no answer before the fault"), ("silent after the recovery", "gives no answer")],
)
def test_a_confirm_that_only_times_out_shows_nothing(cases, name, words):
    assert cases[name]["result"] == "unproven" and words in cases[name]["reason"]


def test_an_app_that_keeps_dying_fails_and_one_that_died_once_does_not(cases):
    said = cases["dies every few seconds"].said
    assert said.startswith("failed: the lab did not stay healthy") and "unit app.service on box (exit 137" in said
    assert cases["killed once"]["result"] == "passed"


def test_a_last_line_that_fails_is_named(cases):
    assert cases["the last line fails"]["result"] == "failed"
    assert "RECOVERY.md:25:" in cases["the last line fails"]["reason"]


def test_a_lost_write_fails(cases):
    said = cases["a write from before the backup is lost"].said
    assert said.startswith("failed: notes: 1 write is lost (number 1, from ") and said.endswith("older than the backup")


def test_a_failure_explains_itself(project, cases):
    case = cases["cannot start"]
    assert case["result"] == "failed"
    assert "ValueError" in case.logs["box"]
    assert any(text.startswith("these are the notes:") for text in case.logs.values())
    assert case["ledger"]["lost"] == 0 and case["ledger"]["acknowledged"] > 0
    assert case["probeFailedSeconds"]["app"] >= 10
    project.drillctl("report", "--out", "../report.html")
    page = (project.folder / "../report.html").read_text()
    assert "probe app failed for about" in page and "longest gap of" in page
    assert "local/output.log" in page and "these are the notes:" not in page


def test_a_loss_budget_that_production_cannot_keep_gets_a_warning(project):
    assert "warning: Lose: Production takes a backup every 24 h 00 min" in project.drillctl("map", "check")
    assert "warning: " not in project.printed


def test_no_secret_is_sealed_into_the_evidence(project, cases):
    case = cases["secrets are printed"]
    assert case["result"] == "passed" and "[redacted:password] [redacted:a Vault token]" in case.output
    for file in filter(Path.is_file, case.folder.rglob("*")):
        assert "the-first-password" not in file.read_text() and "the-second-password" not in file.read_text(), file


def test_all_of_that_evidence_verifies(project):
    assert project.drillctl("verify").endswith("\nverified\n")


@pytest.mark.parametrize(
    ("old", "new", "said"),
    [
        ("lifetime: 0", "lifetime: 15", r"failed: .*these have died: unit app.service on box \(exit 137"),
        ("most: infinity", "most: 6M", "unproven: the change adds or lowers a memory limit"),
    ],
)
def test_a_change_that_harms_later_or_elsewhere_does_not_pass(new_project, old, new, said):
    project = new_project(LAB)
    project.edit("settings.yml", old, new)
    project.drillctl("apply")
    assert re.match(said, project.cases()["the change"].said)
