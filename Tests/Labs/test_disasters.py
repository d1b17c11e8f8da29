"""From `init` to verdicts on three nodes: the drills that `init` drafts for the lab's pods, with its own runbook."""

import json

import pytest

from Tests.Labs.factory import DRILLCTL, MANIFEST, make_project

DRILLS = {"VaultSeal", "PowerCut", "NodeKill", "ClaimLoss", "DatabaseDrop"}
OLD_DATA = "provision: {run: kubectl -n webapp exec deployment/webapp -- sh -c 'echo an old page >/www/old.html'}\n"


@pytest.fixture(scope="module")
def drafted(tmp_path_factory, world):
    project = make_project(tmp_path_factory, world, base="three-nodes")
    project.write(MANIFEST, (project.top / MANIFEST).read_text() + OLD_DATA)
    try:
        project.run(DRILLCTL, "up")
        assert project.as_operator("curl -sS https://webapp.acme.test/old.html") == "an old page"
        project.said = project.run(DRILLCTL, "init")
    finally:
        project.run(DRILLCTL, "down", "--all")
    print(project.said, (project.top / MANIFEST).read_text())
    return project


def test_each_disaster_gets_its_section_and_its_backup(drafted):
    assert {line.split()[1].rstrip(":") for line in drafted.said.splitlines() if line.startswith("drill ")} == DRILLS
    assert "(no runbook)" not in drafted.said
    manifest = (drafted.top / MANIFEST).read_text()
    assert "{use: cronjob.run, cronJob: tools/offsite}" in manifest
    assert "{use: folder, claim: webapp/documents}" in manifest
    assert drafted.run(DRILLCTL, "validate") == "sandbox: valid\n"


def test_the_drills_pass_and_pods_find_their_volume_on_another_node(drafted):
    assert "3 passed" in drafted.run(DRILLCTL, "run", "NodeKill", "ClaimLoss", "DatabaseDrop")
    (file,) = drafted.top.glob("evidence/latest/NodeKill/*/verdict.json")
    stand_ins = json.loads(file.read_text())["sandbox"]["substitutions"]
    assert "volumes that follow their pods" in [one["component"] for one in stand_ins]
