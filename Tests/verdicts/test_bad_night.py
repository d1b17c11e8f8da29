"""The variants of the bad night, on the one machine of the folder `night`."""

import json
from pathlib import Path

import pytest
from user_project import Case

LAB = Path(__file__).parent / "night"
PROFILE = "drills/box/profile.yml"
OVER = "started over after step 1"

pytestmark = pytest.mark.lab(minutes=3)


def cases(project):
    """The cases of the latest run, by drill and variant."""
    found = [Case(file.parent) for file in (project.folder / "evidence/latest").glob("*/*/verdict.json")]
    return {(case["drill"], case["case"].removeprefix("notes deleted").strip(" []")): case for case in found}


def test_each_variant_finds_its_own_mistake(new_project):
    project = new_project(LAB)
    printed = project.drillctl("run", "--bad-night")
    found = cases(project)
    assert len(found) == 14
    assert {key: case["result"] for key, case in found.items() if case["result"] != "passed"} == {
        ("Newest", "found late"): "failed",
        ("Once", OVER): "failed",
        ("Oldest", "struck twice"): "failed",
    }
    assert found["Once", OVER]["reason"].startswith(f"{OVER} (line ") and "File exists" in printed
    assert "older than the backup" in found["Oldest", "struck twice"]["reason"]
    assert "not applicable: 2 cases of Newest, Oldest [started over]: the section has fewer than two" in printed
    assert project.drillctl("verify").endswith("\nverified\n")

    junit = (project.folder / "evidence/latest/junit.xml").read_text()
    assert junit.count("<testcase") == 16 and junit.count("<skipped") == 2
    project.drillctl("report", "--out", str(project.folder.parent / "report.html"))
    table = (project.folder.parent / "report.html").read_text().partition('id="bad-night"')[2].partition("</table>")[0]
    assert table.count(">passed<") == 11 and table.count(">failed<") == 3

    project.drillctl("map", "update")
    assert (project.folder / "RECOVERY_MAP.md").read_text().count("| passed |") == 4


def test_a_step_may_be_marked_and_a_drill_exempted(new_project):
    project = new_project(LAB)
    marked = "{path: RECOVERY.md, steps: [{block: mkdir /tmp/restore, once: It makes a folder.}]}"
    project.edit(PROFILE, "{path: RECOVERY.md}", marked)
    exempt = "skipBadNight: {struck twice: The disk has room for one restore.}"
    project.edit(PROFILE, "    cases:\n", f"    {exempt}\n    cases:\n")
    printed = project.drillctl("run", "Once", "--bad-night", "--case", "started over", "--case", "struck twice")
    ((key, case),) = cases(project).items()
    assert (key, case["result"]) == (("Once", OVER), "passed")
    assert "was not repeated: It makes a folder." in case.notes
    assert "[struck twice]: it is exempt: The disk has room for one restore." in printed


def test_a_game_day_has_them_too(new_project):
    project = new_project(LAB)
    rows = (project.folder / "RECOVERY_MAP.md").read_text().splitlines(keepends=True)
    (project.folder / "RECOVERY_MAP.md").write_text("".join(rows[:2] + rows[3:4]))
    project.commit()
    assert "2 of 3 passed" in project.drillctl("gameday", "--bad-night")
    (skipped,) = project.folder.glob("evidence/2*/not-run.json")
    assert [one["badNight"]["variant"] for one in json.loads(skipped.read_text())["cases"]] == ["started over"]
