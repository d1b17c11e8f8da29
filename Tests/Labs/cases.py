"""Runs the rows of Tests/Cases in their labs."""

import importlib
import json
import socket
import time

import yaml

from Tests.Cases import aftermath
from Tests.Labs import recording
from Tests.Labs.charts import Charts
from Tests.Labs.project import TOP

ROWS = {
    name: row | {"lab": file.stem}
    for file in sorted((TOP / "Tests/Cases").glob("*.yml"))
    for name, row in yaml.safe_load(file.read_text()).items()
}


def live(lab):
    return [name for name, row in ROWS.items() if row["lab"] == lab and row.get("live")]


def listed(value):
    return [value] if isinstance(value, str) else value


def make(project, lab, changes):
    """Makes one or more changes of Tests/Cases/LAB.py."""
    for name in listed(changes):
        for edit in importlib.import_module(f"Tests.Cases.{lab}").CHANGES[name]:
            project.edit(*edit)


def edit_drill(row, project, soon):
    for old, new in row.get("edits", {}).items():
        project.edit(project.manifest_file, old, new.replace("SOON", str(soon)))
    for old, new in row.get("rewrites", {}).items():
        project.edit(project.manifest["runbook"]["path"], old, new)


def prepare(row, project):
    """Makes all edits but the change, and runs what comes first."""
    if row["lab"] in ("household", "apps", "portal"):
        with socket.socket() as probe:
            assert probe.connect_ex(("127.0.0.1", 8471)) == 0, "serve its packages first, as household-packages.sh says"
    soon = int(time.time()) + 90
    edit_drill(row, project, soon)
    aftermath.edit_all(listed(row.get("aftermath", [])), project.folder / "Fixtures/cluster/CLUSTER_RECOVERY.md")
    if "after" in row:
        project.drillctl("run", row["after"])
    if "SOON" in str(row):
        time.sleep(max(0, soon - time.time()))
    if "base" in row:
        make(project, row["lab"], row["base"])
        project.commit_all() if isinstance(project, Charts) else project.commit()


def run(row, project, records):
    prepare(row, project)
    if "change" in row:
        make(project, row["lab"], row["change"])
        if isinstance(project, Charts):
            project.work_in(row.get("in"))
        entries = [f"--may-differ={one}" for one in row.get("mayDiffer", [])]
        return project.only_case("apply", "--record", records, *entries)
    choice = ["--case", row["case"]] if "case" in row else ["--one-each"]
    runbook = {"CLUSTER_RECOVERY": str(project.folder / row["runbook"])} if "runbook" in row else {}
    return project.only_case("run", row["drill"], *choice, "--record", records, **runbook, **row.get("variables", {}))


def lists_of(case):
    """The text in which `lists` must be, as in ReplayTests.swift."""
    checks = [check["seen"] for check in case["checks"] or []]
    effects = [f"{one['what']} {one['detail']}" for one in (case["change"] or {}).get("effects", [])]
    return "\n".join([case["reason"], *checks, *effects, *(case["survey"] or {}).get("differences", []), case.notes])


def check(name, project, records, renews):
    """Runs a row, expects its verdict, and compares its record with the recording, which `renews` saves first."""
    row = ROWS[name]
    case = run(row, project, records)
    assert case["cause"] != "host" and case["result"] == row["result"], case.said
    assert [words for words in row.get("says", []) + row.get("begins", []) if words not in case["reason"]] == []
    assert [words for words in row.get("lists", []) if words not in lists_of(case)] == [], lists_of(case)
    (file,) = records.glob("*.json")
    record = json.loads(file.read_text())
    if renews:
        recording.save(name, row, record)
    assert recording.kinds_of_facts(recording.load(name)) - recording.kinds_of_facts(record) == set()
    return case
