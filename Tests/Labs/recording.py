"""The files in Tests/Cases/recordings."""

import json
import re
import subprocess
from collections import defaultdict

from Tests.Labs.project import TOP

FOLDER = TOP / "Tests/Cases/recordings"
#: Checksums do not compress. So a table with more rows counts as large.
MOST_ROWS = 600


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


def save(name, row, record):
    libraries = r"\w+" if row["lab"] == "apps" else "pip|setuptools|pkg_resources|passlib|pytz|tzdata"
    recording = without_libraries(record, libraries)
    for run in () if row.get("learns") else quiet_runs(recording):
        run.pop("surveys", None)
    text = json.dumps(recording if row.get("learns") else shrink(recording), sort_keys=True)
    # Each row of the table `members` has this word.
    assert "Mitglied" not in text
    subprocess.run(["zstd", "-19", "-qfo", FOLDER / f"{name}.json.zst"], input=text.encode(), check=True)


def load(name):
    return json.loads(subprocess.check_output(["zstd", "-dc", FOLDER / f"{name}.json.zst"]))


def kinds_of_facts(record):
    """Which phases have filled the record, and with which kinds of items and answers. The timing changes none of it."""

    def kinds(value):
        if isinstance(value, list):
            return {kind for one in value for kind in kinds(one)}
        if isinstance(value, dict):
            return kinds(list(value.values())) | ({value["kind"]} if isinstance(value.get("kind"), str) else set())
        return set()

    return {(part, kind) for part, value in record.items() if part != "draft" for kind in {"", *kinds(value)}}
