"""From `init` to verdicts on three nodes: the drills that `init` drafts for the lab's pods, with its own runbook."""

import json

import pytest
from gitops_project import DRILLCTL, MANIFEST, make_project

DRILLS = {"VaultSeal", "PowerCut", "NodeKill", "ClaimLoss", "DatabaseDrop"}
OLD_DATA = "provision: {run: kubectl -n webapp exec deployment/webapp -- sh -c 'echo an old page >/www/old.html'}\n"

pytestmark = pytest.mark.lab(minutes=8)


@pytest.fixture(scope="module")
def drafted(new_folder, world):
    project = make_project(new_folder(), world, base="three-nodes")
    project.write(MANIFEST, (project.top / MANIFEST).read_text() + OLD_DATA)
    try:
        project.run(DRILLCTL, "up")
        assert project.as_operator("curl -sS https://webapp.acme.test/old.html") == "an old page"
        project.said = project.run(DRILLCTL, "init")
    finally:
        project.run(DRILLCTL, "down", "--all")
    print(project.said, (project.top / MANIFEST).read_text())
    return project


def verdicts(project, folder="latest"):
    files = (project.top / "evidence" / folder).glob("*/*/local/full-verdict.json")
    return [json.loads(file.read_text()) for file in files]


def test_each_disaster_gets_its_section_and_its_backup(drafted):
    assert {line.split()[1].rstrip(":") for line in drafted.said.splitlines() if line.startswith("drill ")} == DRILLS
    assert "(no runbook)" not in drafted.said
    manifest = (drafted.top / MANIFEST).read_text()
    assert "{use: cronjob.run, cronJob: tools/offsite}" in manifest
    assert "{use: folder, claim: webapp/documents}" in manifest
    assert drafted.run(DRILLCTL, "validate") == "sandbox: valid\n"


def test_pods_find_their_volume_on_another_node(drafted):
    drafted.run(DRILLCTL, "run", "NodeKill")
    (verdict,) = verdicts(drafted)
    assert "volumes that follow their pods" in [one["component"] for one in verdict["sandbox"]["substitutions"]]


@pytest.mark.lab(minutes=8)
def test_the_other_disasters(drafted):
    drafted.run(DRILLCTL, "run", *DRILLS - {"NodeKill"})
    assert len(verdicts(drafted)) == 4


def test_an_empty_section_fails(drafted):
    drafted.write(MANIFEST, (drafted.top / MANIFEST).read_text().replace("\nsettle: 60s", "") + "\nsettle: 60s")
    drafted.run(DRILLCTL, "mutate", "DatabaseDrop", "--only", "empty")
    assert [verdict["result"] for verdict in verdicts(drafted, "mutations/latest")] == ["failed"]
