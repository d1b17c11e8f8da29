"""Runs the cases of Tests/Swift/Judges/Recordings/*.yml in their labs, and saves their records."""

import importlib
import json
import re
import shutil
import socket
import subprocess
import time
from collections import defaultdict
from pathlib import Path

import aftermath
import office_changes
import pytest
import yaml

HERE = Path(__file__).parent
RECORDINGS = HERE.parents[1] / "Swift/Judges/Recordings"
CASES = {
    name: one for file in sorted(RECORDINGS.glob("*.yml")) for name, one in yaml.safe_load(file.read_text()).items()
}
#: Checksums do not compress. So a table with more rows counts as large.
MOST_ROWS = 600

pytestmark = pytest.mark.lab(minutes=10)


def shrink(recording):
    """Leaves out the large tables, and the folders outside the data, in which no survey shows a change."""
    # What a change has left alone still shows which data is saved, and whose it is.
    if not (record := recording.get("survey")) or "change" in recording:
        return recording
    surveys = [record["before"], *(reading["after"] for reading in record["readings"])]
    looks = [record["history"][name] for name in ("afterBackup", "beforeFault", "afterFault")]

    def part(item):
        if item["isPeripheral"] and "trace" in item and item["kind"] != "database" and item["name"] != "/":
            return item["place"], item["within"] or f"{item['kind']} {item['name']}"
        return (item["place"], item["within"], item["name"]) if item.get("count", 0) > MOST_ROWS else None

    def parts(survey):
        found = defaultdict(list)
        for item in survey["items"]:
            found[part(item)].append(item)
        return found

    first, *others = map(parts, surveys)
    same = {name for name in first if name and all(one[name] == first[name] for one in others)}
    for survey in surveys + looks:
        survey["items"] = [item for item in survey["items"] if part(item) not in same]
    return recording


def without_libraries(value, libraries):
    """Leaves out some libraries of a virtual environment, which are thousands of files."""

    def is_left_out(one):
        name = one.get("name") if isinstance(one, dict) else one
        return isinstance(name, str) and re.search(rf"/site-packages/({libraries})\b", name)

    if isinstance(value, list):
        return [without_libraries(one, libraries) for one in value if not is_left_out(one)]
    if isinstance(value, dict):
        return {key: without_libraries(one, libraries) for key, one in value.items() if not is_left_out(key)}
    return value


def quiet_runs(recording):
    survey = recording.get("survey", {"plainRuns": [], "readings": []})
    return survey["plainRuns"] + [run for reading in survey["readings"] for run in reading["quietRuns"]]


def source_of(lab, scratch):
    """The folder with a lab's project."""
    if lab in ("household", "apps", "portal"):
        with socket.socket() as probe:
            assert probe.connect_ex(("127.0.0.1", 8471)) == 0, "serve its packages first, as household-packages.sh says"
    if lab != "cluster":
        return HERE / lab
    subprocess.run(["git", "checkout-index", "--all", f"--prefix={scratch}/"], cwd=HERE.parents[2], check=True)
    shutil.rmtree(scratch / "Tests")
    (scratch / ".drill-profile").write_text("cluster\n")
    return scratch


@pytest.mark.parametrize("name", [name for name in CASES if "lab" in CASES[name]])
def test_record(name, new_project, tmp_path, request):
    entry = CASES[name]
    has_clones = entry["lab"] in ("charts", "releases")
    if has_clones:
        project = request.getfixturevalue(entry["lab"])
    else:
        project = new_project(source_of(entry["lab"], tmp_path / "source"))
    manifest = next(project.folder.glob("drills/*/profile.yml"), project.folder / "Fixtures/cluster/profile.yml")
    soon = int(time.time()) + 90
    for old, new in entry.get("edits", {}).items():
        project.edit(manifest, old, new.replace("SOON", str(soon)))
    for old, new in entry.get("rewrites", {}).items():
        project.edit("RECOVERY.md", old, new)
    if "aftermath" in entry:
        aftermath.edit(entry["aftermath"], project.folder / "Fixtures/cluster/CLUSTER_RECOVERY.md")
    choice = ["--case", entry["case"]] if "case" in entry else ["--one-each"]
    runbook = {"CLUSTER_RECOVERY": str(project.folder / entry["runbook"])} if "runbook" in entry else {}
    if "after" in entry:
        project.drillctl("run", entry["after"], "--record", tmp_path / "earlier")
    if "SOON" in str(entry):
        time.sleep(max(0, soon - time.time()))
    if {"base", "change"} & entry.keys():
        changes = importlib.import_module(f"{entry['lab']}_changes").CHANGES
    if "base" in entry:
        office_changes.make(entry["base"], project, changes)
        project.commit_in(project.edited_repository()) if has_clones else project.commit()
    if "change" in entry:
        office_changes.make(entry["change"], project, changes)
        if has_clones:
            project.work_in(entry.get("from") or project.edited_repository())
        project.drillctl("apply", "--record", tmp_path, *(f"--may-differ={one}" for one in entry.get("mayDiffer", [])))
    else:
        project.drillctl("run", entry["drill"], *choice, "--record", tmp_path, **runbook, **entry.get("variables", {}))

    (case,) = project.cases().values()
    assert case.verdict.get("cause") != "host", "the host was busy; record this case alone"
    words = entry.get("says", []) + entry.get("begins", [])
    assert case["result"] == entry["result"] and all(part in case["reason"] for part in words), case.said
    (file,) = tmp_path.glob("*.json")
    libraries = r"\w+" if entry["lab"] == "apps" else "pip|setuptools|pkg_resources|passlib|pytz|tzdata"
    recording = without_libraries(json.loads(file.read_text()), libraries)
    for run in () if entry.get("learns") else quiet_runs(recording):
        run.pop("surveys", None)
    text = json.dumps(recording if entry.get("learns") else shrink(recording), sort_keys=True)
    # Each row of the table `members` has this word.
    assert "Mitglied" not in text
    subprocess.run(["zstd", "-19", "-qfo", RECORDINGS / f"{name}.json.zst"], input=text.encode(), check=True)
