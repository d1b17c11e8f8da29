"""The second `init` drafts a drill for each section of the lab `sections`, or says why it cannot."""

import re
import signal

import pytest

from Tests.Labs.project import PROJECTS

MANIFEST = "drills/box/profile.yml"


def drills(project):
    return project.manifest["drills"]


@pytest.fixture(scope="module")
def drafted(new_project):
    """The project after an `init` that Ctrl-C has ended, and one that has done the rest."""
    project = new_project("sections")
    with project.up():
        first = project.start("init", "--profile", "box")
        assert any("following section 2" in line for line in first.stdout)
        first.send_signal(signal.SIGINT)
        first.communicate()
        project.kept = set(drills(project))
        project.said = project.drillctl("init", "--profile", "box")
    return project


def test_ctrl_c_keeps_what_is_drafted_and_the_users_lines_stay(drafted):
    assert "RestoreTheLetters" in drafted.kept and "NothingTicks" not in drafted.kept
    assert (drafted.folder / MANIFEST).read_text().startswith((PROJECTS / "sections" / MANIFEST).read_text())
    assert drafted.start("map", "check").wait() == 0


def test_a_section_gets_the_job_that_it_reads_and_the_service_that_it_starts(drafted):
    cases = {name: drill["cases"][0] for name, drill in drills(drafted).items()}
    assert len(cases) == 7 and "PowerCut" in cases
    assert "/etc/wiki.conf" in cases["TheWikiHasAWrongTitle"]["inject"]["run"]
    assert "/srv/notes" in cases["RestoreTheNotes"]["inject"]["run"]
    packs, copies = cases["RestoreTheLetters"]["backup"]
    assert (packs["job"], copies["job"]) == ("/etc/cron.d/nightly: tar (2)", "/etc/cron.d/nightly: cp first.tar")
    assert "stop clock" in cases["NothingTicks"]["inject"]["run"]


@pytest.mark.parametrize(
    ("title", "reason"),
    [
        ("Restore the music", "it restores /srv/music, but no job writes its backup"),
        ("Look at the backups", "it restores nothing"),
        ("Restore one day", "<day>"),
        ("Restore the films", "it fails on a healthy lab: RECOVERY.md:"),
    ],
)
def test_each_other_section_has_a_reason_and_a_next_step(drafted, title, reason):
    (line,) = [line for line in drafted.said.splitlines() if line.startswith(f'no drill for "{title}"')]
    assert reason in line and "; next: " in line


def test_a_whole_restore_passes_and_a_partial_one_fails(drafted):
    drafted.drillctl("run", "RestoreTheLetters")
    assert drafted.cases()["data deleted"]["result"] == "passed"
    drafted.drillctl("run", "RestoreMostPhotos")
    assert drafted.cases()["data deleted"].said == "failed: box: file /srv/photos/3 is gone"


def test_a_section_that_forgets_data_of_its_service_fails(drafted):
    assert "/srv/notes" not in drills(drafted)["RestoreTheWiki"]["cases"][0]["inject"]["run"]
    drafted.drillctl("run", "RestoreTheWiki")
    assert drafted.cases()["data deleted"].said.startswith("failed: box: file /srv/attachments/1 is gone")


def test_the_table_has_the_worst_first(drafted):
    rows = [re.split("  +", line) for line in drafted.said.splitlines() if line.startswith("box: ")]
    assert [row[0] for row in rows[:2]] == ["box: /srv/attachments", "box: /srv/music"]
    assert rows[1][1:] == ["nothing seen", "-", "no drill"]
    assert rows[2] == ["box: /srv/letters", "tar", "the same machine", "RestoreTheLetters, not run yet"]
