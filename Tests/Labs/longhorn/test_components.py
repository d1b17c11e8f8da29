"""Longhorn's components, unit.kill and container.kill against a real API server and real runtimes.

Each line of expected.tsv is a case, its result, and words of its reason or of what has confirmed its fault.
"""

import shutil
from pathlib import Path

import pytest
from user_project import Project

HERE = Path(__file__).parent
LINES = (line.split("\t") for line in (HERE / "expected.tsv").read_text().splitlines())
EXPECTED = {name: (result, words) for name, result, words in LINES}

pytestmark = pytest.mark.lab(minutes=5)


@pytest.fixture(scope="module")
def cases(tmp_path_factory):
    project = Project(HERE, tmp_path_factory.mktemp("longhorn"))
    shutil.copytree(HERE.parents[2] / "Ansible", project.folder / "Ansible")
    project.drillctl("run", DRILL_PROFILE="longhorn-api", DRILL_ROOT=str(project.folder))
    return project.cases()


def test_each_case_has_a_line(cases):
    assert cases.keys() == EXPECTED.keys()


@pytest.mark.parametrize("name", EXPECTED)
def test_it_ends_as_expected(cases, name):
    (result, words), case = EXPECTED[name], cases[name]
    assert case["result"] == result and words in f"{case['reason']} {(case['fault'] or {}).get('seen')}", case.said
