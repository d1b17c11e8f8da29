"""From a repository with only a chart and a runbook to verdicts."""

import re
import shutil

import pytest
from gitops_project import COMMIT, DRILLCTL, MANIFEST, Project
from world import LAB, shell

OLD_DATA = """
provision: {run: kubectl -n notes exec deployment/notes -- sqlite3 /data/notes.db "insert into notes values ('old')"}
"""

pytestmark = pytest.mark.lab(minutes=6)


@pytest.fixture(scope="module")
def drafted(new_folder, world):
    project = Project(shutil.copytree(LAB.with_name("notes"), new_folder() / "notes"), world)
    origin = "https://gitea.acme.test/acme-org/notes"
    shell(f"git init --quiet --initial-branch=main && git remote add origin {origin} && {COMMIT}", project.top)
    shell(f"{DRILLCTL} init && {DRILLCTL} validate && {DRILLCTL} checkpoint", project.top)
    archive = project.top / "drills/sandbox/images/notes.tar"
    world.save_image("gitea.acme.test/acme-org/notes:1", archive, ("busybox", "database"))
    project.write(MANIFEST, (project.top / MANIFEST).read_text() + OLD_DATA)
    try:
        project.run(DRILLCTL, "up")
        log = "git clone -q https://gitea.acme.test/acme-org/notes /tmp/notes && git -C /tmp/notes log --format=%s"
        assert project.as_operator(log) == "The working tree\nEarlier commits"
        print(project.run(DRILLCTL, "init"))
    finally:
        project.run(DRILLCTL, "down", "--all")
    return project


def test_a_claim_with_only_a_database_has_only_its_store(drafted):
    manifest = (drafted.top / MANIFEST).read_text()
    assert "{use: sqlite, claim: notes/data, path: notes.db}" in manifest and "use: folder" not in manifest
    assert drafted.run(DRILLCTL, "validate") == "sandbox: valid\n"


def test_both_sections_pass_and_a_failing_probe_is_an_outage(drafted):
    said = drafted.run(DRILLCTL, "run", "ClaimLoss", "BadCommit")
    assert re.search(r"BadCommit / a commit breaks notes +passed +(applications|notes.acme.test) \d", said), said
    assert "2 passed" in said and "warning" not in said, said


def test_the_bad_commit_stays_without_the_section(drafted):
    drafted.write(MANIFEST, (drafted.top / MANIFEST).read_text() + "\nsettle: 45s\n")
    drafted.run(DRILLCTL, "mutate", "BadCommit", "--only", "empty")
    (verdict,) = drafted.top.glob("evidence/mutations/latest/*/*/local/full-verdict.json")
    assert "notes.acme.test/ answers 502" in verdict.read_text()
