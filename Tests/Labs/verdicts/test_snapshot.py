"""Whatever the operator checks out during a run changes nothing."""

from pathlib import Path

import pytest

NOTES = Path(__file__).parent / "notes"


@pytest.mark.lab(minutes=2)
def test_a_change_that_deletes_files_fails_although_another_branch_is_checked_out(new_project):
    project = new_project(NOTES)
    project.git("branch", "base")
    project.git("switch", "--quiet", "--create", "change")
    with (project.folder / "site.yml").open("a") as play:
        play.write("    - ansible.builtin.shell: rm -f /srv/notes/old1*.txt\n")
    project.commit()

    with project.start("gate", "--base", "base", "--run", "--verbose") as run:
        assert any(line.startswith("this will run") for line in run.stdout)
        project.git("switch", "--quiet", "base")
        printed = run.stdout.read()
    print(printed)
    (case,) = project.cases().values()
    assert case["result"] == "failed" and "11 files deleted" in case["reason"] and not case["dirty"]
    assert run.returncode == 1 and "HEAD has moved" in printed and "refused: the change has failed" in printed

    project.git("switch", "--quiet", "change")
    assert "refused: the change has failed" in project.drillctl("gate", "--base", "base")
