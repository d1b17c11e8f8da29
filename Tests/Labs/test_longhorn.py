"""Longhorn's components, unit.kill and container.kill against a real API server and real runtimes.

Each line of expected.tsv is a case, its result, and words of its reason or of what has confirmed its fault.
"""

import shutil

import pytest

from Tests.Labs.project import PROJECTS, TOP

LINES = (line.split("\t") for line in (PROJECTS / "longhorn-api/expected.tsv").read_text().splitlines())
EXPECTED = {name: (result, words) for name, result, words in LINES}


@pytest.fixture(scope="module")
def cases(new_project):
    project = new_project("longhorn-api")
    shutil.copytree(TOP / "Ansible", project.folder / "Ansible")
    project.drillctl("run", DRILL_PROFILE="longhorn-api", DRILL_ROOT=str(project.folder))
    return project.cases()


def test_each_case_has_a_line(cases):
    assert cases.keys() == EXPECTED.keys()


@pytest.mark.parametrize("name", EXPECTED)
def test_it_ends_as_expected(cases, name):
    (result, words), case = EXPECTED[name], cases[name]
    assert case["result"] == result and words in f"{case['reason']} {(case['fault'] or {}).get('seen')}", case.said
