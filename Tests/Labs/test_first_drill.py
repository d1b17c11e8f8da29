"""A repository that knows nothing of drills gets right verdicts from `init`, `up`, `init` and `run`.

It has playbooks in its runbook, a replica, and a server that someone else runs.
"""

import re
from xml.etree import ElementTree

import pytest

OWN_PROBE = "  mine: {run: ssh db true}  # Keep this.\n"


@pytest.fixture(scope="module")
def first(new_project):
    """Git ignores its inventory. Its `said` is what the second `init` has printed."""
    project = new_project("first")
    project.edit(".gitignore", None, "/hosts\n")
    project.git("rm", "--cached", "hosts")
    project.drillctl("init")
    project.edit(project.manifest_file, "\nprobes:\n", f"\nsettle: 45s\nprobes:\n{OWN_PROBE}")
    project.said = project.draft()
    project.commit()
    return project


def test_all_is_filled_in_and_the_users_line_stays(first):
    stores = first.manifest["stores"]
    assert {store["use"] for store in stores.values()} == {"postgres", "mariadb", "sqlite", "redis", "folder"}
    # A replica is no second store. YAML 1.1 reads `on` as true.
    assert [store[True] for store in stores.values() if store["use"] == "mariadb"] == [["db", "spare"]]
    assert OWN_PROBE in first.manifest_file.read_text()
    assert {"files on db", "port 8080 on db"} <= first.manifest["probes"].keys()
    assert "sandbox: valid" in first.drillctl("validate")


def test_the_table_says_what_saves_the_data(first):
    (case,) = first.manifest["drills"]["RestoreTheNotes"]["cases"]
    assert case["backup"] == {"use": "section.follow", "section": "Take a backup"}
    assert re.search(r'Redis +"Take a backup" \(nothing schedules it\)', first.said)
    assert re.search(r"database /srv/feeds.db +nothing seen +- +no drill", first.said)
    assert re.search("are empty in the lab, so it is not known what saves them: .*db: database shop", first.said)
    assert re.search('no drill for "Restore the shop".*; next: ', first.said)


def test_the_drafted_drills_get_their_verdicts(first):
    first.drillctl("run", "PowerCut", "RestoreTheNotes", "RestoreThePages")
    suite = ElementTree.parse(first.latest_run / "junit.xml").getroot()
    endings = {test.get("classname"): [f"{one.tag}: {one.get('message')}" for one in test] for test in suite}
    assert endings["sandbox.RestoreTheNotes"] == endings["sandbox.RestoreThePages"] == []
    # This container has no restart policy.
    assert endings["sandbox.PowerCut"][0].startswith("failure: ")
    assert "forgotten" in first.cases()["all machines"].said
