"""The variants of the bad night, with the four sections of the project `box` that restore its notes."""

import json
import re

from Tests.Labs.project import Case

PROFILE = "drills/box/profile.yml"
OVER = "started over"
RESTORE = "ssh box 'test -e /srv/notes/first || sudo tar -C /srv/notes -xf $(ls /var/backups/notes/* | sed -n 1p)'"


def cases(project):
    """The cases of the latest run, by drill and variant."""
    found = [Case(file.parent) for file in (project.folder / "evidence/latest").glob("*/*/verdict.json")]
    return {(case["drill"], case["case"].removeprefix("notes deleted").strip(" []")): case for case in found}


def write_sections(project, **sections):
    """Replaces the runbook. Each section is a list of commands, or of a text with a command."""
    text = "# Recovery\n"
    for title, steps in sections.items():
        text += f"\n## {title}\n"
        for step in steps:
            words, command = step if isinstance(step, tuple) else ("", step)
            text += f"\n{words}\n\n```sh\n{command}\n```\n"
    (project.folder / "RECOVERY.md").write_text(text)


def test_each_variant_finds_its_own_mistake(new_project):
    project = new_project("box")
    project.drillctl("run", "Newest", "Oldest", "--bad-night")
    found = cases(project)
    assert len(found) == 8
    assert {key: case["result"] for key, case in found.items() if case["result"] != "passed"} == {
        ("Newest", "found late"): "failed",
        ("Oldest", OVER): "failed",
        ("Oldest", "struck twice"): "failed",
    }
    assert "newer than the fault" in found["Oldest", OVER]["reason"]
    assert "older than the backup" in found["Oldest", "struck twice"]["reason"]
    assert project.drillctl("verify").endswith("\nverified\n")

    junit = (project.folder / "evidence/latest/junit.xml").read_text()
    assert junit.count("<testcase") == 8 and junit.count("<failure") == 3
    project.drillctl("report", "--out", str(project.folder.parent / "report.html"))
    table = (project.folder.parent / "report.html").read_text().partition('id="bad-night"')[2].partition("</table>")[0]
    assert table.count(">passed<") == 5 and table.count(">failed<") == 3

    project.drillctl("map", "update")
    assert (project.folder / "RECOVERY_MAP.md").read_text().count("| passed |") == 2


def test_starting_over_finds_the_one_break_that_is_enough(new_project):
    project = new_project("box")
    toggle = "ssh box 'cd /srv/notes; if [ -e first ]; then sudo mv first ..; else sudo mv ../first .; fi'"
    write_sections(
        project,
        Careful=["echo >>~/tries; test $(wc -l <~/tries) -lt 3", RESTORE],
        Newest=[f"mkdir ~/restore\n{RESTORE}"],
        Once=["date", "mkdir ~/restore", RESTORE],
        # An odd number of passes leaves the note in its place.
        Oldest=[f"if mkdir ~/restore; then {RESTORE}; else {toggle}; fi", "date"],
    )
    project.drillctl("run", "Careful", "Newest", "Once", "Oldest", "--bad-night", "--case", OVER)
    found = {drill: case for (drill, _), case in cases(project).items()}
    assert {drill: (case["result"], case["badNight"].get("afterStep")) for drill, case in found.items()} == {
        "Careful": ("passed", None),
        "Newest": ("failed", 1),
        "Once": ("failed", 2),
        "Oldest": ("failed", 1),
    }
    assert "No single break fails this case" in found["Careful"].notes
    assert found["Once"]["reason"].startswith(f"{OVER} after step 2 (line ") and len(found["Once"]["steps"]) == 4
    assert project.drillctl("verify").endswith("\nverified\n")

    project.drillctl("run", "Once", "--bad-night", "--case", f"notes deleted [{OVER} after step 1]")
    assert [(key, case["result"]) for key, case in cases(project).items()] == [
        (("Once", f"{OVER} after step 1"), "passed")
    ]


def test_a_loss_stays_failed_although_no_single_break_repeats_it(new_project):
    project = new_project("box")
    third_time = "echo >>~/tries; test $(wc -l <~/tries) -lt 3 || ssh box 'echo junk | sudo tee /srv/notes/first'"
    write_sections(project, Careful=[third_time, RESTORE])
    project.drillctl("run", "Careful", "--bad-night", "--case", OVER)
    (case,) = cases(project).values()
    assert case.said.startswith(f"failed: {OVER}: box: file /srv/notes/first") and "No single break" in case.notes
    assert len(case["steps"]) == 5
    assert sorted(file.stem for file in case.folder.iterdir()) == ["journal", "ledger", "local", "verdict"]
    assert project.drillctl("verify").endswith("\nverified\n")


def test_a_slow_section_breaks_only_after_changes_and_only_its_last_pass_is_timed(new_project):
    project = new_project("box")
    slow = "echo >>~/tries; case $(wc -l <~/tries) in 2 | 3) sleep 21 ;; esac"
    write_sections(project, Careful=[f"{RESTORE}\n{slow}", "date", "ssh box sudo touch /etc/new", "date", "date"])
    project.edit("RECOVERY_MAP.md", "ansible, recovery | 15 min", "ansible, recovery | 20 s")
    printed = project.drillctl("run", "Careful", "--bad-night", "--case", OVER)
    assert re.findall(r"starts over after step (\d)", printed) == ["1", "3", "5"]
    (case,) = cases(project).values()
    assert case["result"] == "passed" and "seen to change nothing" in case.notes


def test_once_needs_a_warning(new_project):
    project = new_project("box")
    once, block = "\n\n<!-- drillctl: once: It makes a folder. -->", f"mkdir ~/restore\n{RESTORE}"
    write_sections(project, Careful=[(f"It is quick. Never do it twice.{once}", block)], Once=[(once, block)])
    project.drillctl("run", "Careful", "Once", "--bad-night", "--case", OVER)
    warned, silent = (cases(project)[drill, OVER] for drill in ("Careful", "Once"))
    assert warned["result"] == "passed" and 'Its text says: "Never do it twice."' in warned.notes
    assert silent["result"] == "failed" and "does not warn the reader" in silent.notes


def test_mutate_lists_the_exemptions_that_are_not_needed(new_project):
    project = new_project("box")
    once = "Do not repeat this.\n\n<!-- drillctl: once: It makes a folder. -->"
    edit = "ssh box 'echo new | sudo tee /srv/notes/first'"
    write_sections(project, Oldest=[(once, "mkdir ~/one"), (once, f"mkdir -p ~/two\n{RESTORE}\n{edit}")])
    skips = "skipBadNight: {found late: We look daily., struck twice: We have one spare.}"
    differ = "mayDiffer: ['box: file /srv/notes/first', 'box: file /etc/motd']"
    project.edit(PROFILE, "allowedLoss: [notes]", f"{skips}\n        {differ}\n        allowedLoss: [notes]")
    printed = project.drillctl("mutate", "Oldest", "--only", "exemptions", "--json", "--quiet")
    assert {one["exemption"]: one["finding"] for one in json.loads(printed)["exemptions"]} == {
        "once at line 9": "needed",
        "once at line 17": "not needed",
        'mayDiffer "box: file /srv/notes/first"': "needed",
        'mayDiffer "box: file /etc/motd"': "not needed",
        'skipBadNight "struck twice"': "needed",
        'skipBadNight "found late"': "not needed",
        "skipRestart": "not needed",
    }


def test_one_run_of_the_gate_supplies_the_bad_night(new_project):
    project = new_project("box")
    project.keep_rows("Careful")
    runbook = project.folder / "RECOVERY.md"
    runbook.write_text("# Recovery\n\n" + re.search("(?s)## Careful.*?(?=## )", runbook.read_text())[0])
    project.add_gate("recovery", "badNightMustPass: true")
    project.edit("RECOVERY.md", "an old note", "the first note")
    project.commit()
    project.drillctl("run", "Careful")
    refusal = project.drillctl("gate", "--base", "base")
    assert "refused" in refusal and refusal.count("missing notes deleted [") == 3
    project.drillctl("gate", "--run", "--base", "base")
    assert {variant for _, variant in cases(project)} == {"found late", OVER, "struck twice"}
    assert "accepted: " in project.drillctl("gate", "--base", "base")
