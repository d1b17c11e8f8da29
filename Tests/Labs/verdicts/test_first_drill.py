"""A repository that knows nothing of drills gets its verdicts from `init`, `up`, `init` and `run`."""

import re
import tempfile
from pathlib import Path
from xml.etree import ElementTree

import pytest

MANIFEST = "drills/sandbox/profile.yml"
OWN_PROBE = "  mine: {run: ssh box true}  # Keep this.\n"

pytestmark = pytest.mark.lab(minutes=5)


@pytest.fixture(scope="module")
def described(new_project):
    """The project, and what the second `init` has printed."""
    project = new_project(Path(__file__).parent / "first")
    # The labs and the signing key of this host's user stay as they are.
    with tempfile.TemporaryDirectory(dir="/var/tmp") as runs, pytest.MonkeyPatch.context() as patch:
        patch.setenv("DRILL_RUNS", runs)
        patch.setenv("XDG_CONFIG_HOME", str(project.folder.parent))
        project.drillctl("init")
        project.edit(MANIFEST, "\nprobes:\n", f"\nsettle: 45s\nprobes:\n{OWN_PROBE}")
        try:
            project.drillctl("up")
            return project, project.drillctl("init")
        finally:
            project.drillctl("down", "--all")


@pytest.fixture(scope="module")
def drilled(described):
    project, _ = described
    project.commit()
    project.drillctl("run", "PowerCut", "RedisServerIsDown", "RestoreTheShop")
    return project


def test_all_is_filled_in_and_the_users_line_stays(described):
    project, _ = described
    manifest = (project.folder / MANIFEST).read_text()
    for kind in ("postgres", "mariadb", "sqlite", "redis", "folder"):
        assert f": {{use: {kind}, on: box" in manifest.partition("\nstores:")[2]
    assert OWN_PROBE in manifest and "pages on box:" in manifest and "port 8080 on box:" in manifest
    assert "sandbox: valid" in project.drillctl("validate")


def test_data_without_a_backup_is_named(described):
    _, printed = described
    assert re.search(r"database wiki +nothing seen +- +no drill", printed)
    assert "are empty in the lab, so it is not known what saves them: box: database shop." in printed


def test_a_container_without_a_restart_policy_fails_the_power_cut(drilled):
    said = drilled.cases()["all machines"].said
    assert said.startswith("failed") and "forgotten" in said


def test_the_authors_section_passes(drilled):
    assert drilled.cases()["killed"].said.startswith("passed")


def test_the_restore_of_an_empty_database_is_unproven(drilled):
    assert drilled.cases()["data deleted"].said.startswith("unproven: no old data was restored")


def test_junit_has_one_test_for_each_case(drilled):
    suite = ElementTree.parse(drilled.folder / "evidence/latest/junit.xml").getroot()
    assert {(test.get("classname"), test.get("name")): [child.tag for child in test] for test in suite} == {
        ("sandbox.PowerCut", "all machines"): ["failure"],
        ("sandbox.RedisServerIsDown", "killed"): [],
        ("sandbox.RestoreTheShop", "data deleted"): ["error"],
    }
