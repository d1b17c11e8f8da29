"""A game day of two drills on the machines of the folder `faults`, which is stopped and goes on."""

import re
import signal
from pathlib import Path

import pytest

pytestmark = pytest.mark.lab(minutes=2)


def test_a_stopped_game_day_goes_on_and_repeats_no_verdict(new_project):
    project = new_project(Path(__file__).parent / "faults")
    project.edit(
        "RECOVERY_MAP.md", re.search(r".*\| Undo \|.*\n", (project.folder / "RECOVERY_MAP.md").read_text())[0], ""
    )
    project.commit()

    with project.start("gameday") as first:
        said = next(line for line in first.stdout if re.match("Wait / .*: injecting", line))
        second = project.start("gameday")
        assert "another game day still runs" in second.communicate()[0] and second.returncode == 2
        first.send_signal(signal.SIGTERM)
        said += first.stdout.read()
    assert first.returncode == 143 and "nothing is left of it" in said and "the evidence is kept" in said

    later = project.drillctl("gameday")
    assert "resuming the game day" in later and "pair Visit: all 1 cases have their verdicts already" in later
    assert "Visit / " not in later and len(re.findall("passed +1 of 1 passed", later)) == 2
    assert "0 findings" in later
    (report,) = project.folder.glob("evidence/gameday/*/report.html")
    assert "All 2 cases passed" in report.read_text() and "replaced by another attempt" in report.read_text()
