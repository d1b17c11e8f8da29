"""The rows of Tests/Cases that are not live must still fit their projects, or nobody could record them again."""

import pytest

from Tests.Labs import cases
from Tests.Labs.project import PROJECTS, TOP, Project
from Tests.Labs.record import RENEWED


class Texts(Project):
    """A project whose edits stay in memory."""

    def __init__(self, lab):
        self.folder = {"cluster": TOP, "charts": PROJECTS / "charts/fleet"}.get(lab, PROJECTS / lab)
        self.texts = {}

    def read(self, file):
        return self.texts.get(file, super().read(file))

    def write(self, file, text):
        self.texts[file] = text


@pytest.mark.parametrize("name", RENEWED)
def test_each_edit_finds_its_old_text(name):
    row = cases.ROWS[name]
    project = Texts(row["lab"])
    cases.edit_drill(row, project, soon=0)
    for changes in ("base", "change"):
        cases.make(project, row["lab"], row.get(changes, []))
    assert "drill" in row or project.texts


def test_each_live_row_is_in_a_lab_whose_tests_run_it():
    for lab in {row["lab"] for row in cases.ROWS.values() if row.get("live")}:
        assert f'live("{lab}")' in (TOP / f"Tests/Labs/test_{lab}.py").read_text()
