"""How CI spends its minutes."""

import subprocess
import sys
from fnmatch import fnmatch
from pathlib import Path

from Tests.Support import slices
from Tests.Support.slices import Group

GUARD = Group("Tests/Python/guard/test_files.py", 5)
OTHERS = [Group(f"Tests/Labs/verdicts/test_{minutes}.py", minutes) for minutes in (1, 2, 3, 4, 6, 8)]
SHORT = Group("Tests/Python/mac/test_key.py", 1)


def choices(*files):
    return [slices.choose([*OTHERS, GUARD, SHORT], files, seed) for seed in range(100)]


def test_what_covers_a_changed_file_comes_first():
    assert all(chosen[0] == GUARD for chosen in choices("Ansible/galaxy.yml"))


def test_a_changed_test_comes_first():
    assert all(chosen[0] == OTHERS[3] for chosen in choices(OTHERS[3].file))


def test_a_wide_change_stays_within_the_budget_and_tests_take_turns():
    runs = choices("Sources/Engine/DrillEngine/Case/CaseRun.swift")
    assert max(map(slices.minutes, runs)) == slices.MINUTES
    assert all(any(group in chosen for chosen in runs) for group in [*OTHERS, SHORT])


def test_a_change_of_the_readers_or_the_gate_requires_all_their_tests():
    readers = [Group(f"Tests/Python/readers/test_{name}.py", 6) for name in ("files", "postgres", "vault")]
    gate = Group(
        "Tests/Labs/slow-suites/test_slow_suites.py",
        3,
        ["Tests/Labs/slow-suites/test_slow_suites.py::test_the_group[gate]"],
    )
    groups = [*readers, gate, *OTHERS]
    assert slices.required(groups, {"Sources/Python/survey/rows.py"}) == readers
    assert slices.required(groups, {"Sources/Programs/drill-gate/main.swift"}) == [gate]
    assert slices.required(groups, {"Sources/Judging/Report/Page.swift"}) == []


def test_a_run_continues_with_the_whole_group_in_which_it_stopped(tmp_path):
    tests = """import os, pytest
pytestmark = pytest.mark.slow(minutes=1)
@pytest.mark.slow(minutes=1)
def test_alone(): pass
def test_first(): pass
def test_second(): exec(os.environ["SECOND"])
"""
    (tmp_path / "test_some.py").write_text(tests)

    def run(second):
        command = [sys.executable, "-Bm", "pytest", "-c", "pyproject.toml", f"--resume={tmp_path}/passed", tmp_path]
        variables = {"PATH": "/usr/bin", "SECOND": second}
        done = subprocess.run(command, cwd=Path(__file__).parents[2], env=variables, capture_output=True, text=True)
        return done.returncode, done.stdout.splitlines()[-1].partition(" in ")[0]

    assert run("pytest.exit('stopped')") == (2, "2 passed")
    assert run("assert False") == (1, "1 failed, 1 passed, 1 deselected")
    assert run("pass") == (0, "2 passed, 1 deselected")
    assert run("assert False") == (0, "3 deselected")


def test_each_group_is_in_one_numbered_slice():
    packed = slices.pack([*OTHERS, Group("long", 12)])
    assert [[group.minutes for group in one] for one in packed] == [[12], [8], [6, 2], [4, 3, 1]]


def test_a_turn_lasts_for_some_commits_and_the_manual_does_not_count(tmp_path, monkeypatch):
    def commit(file):
        script = 'git init -q; touch "$0"; git add .; git -c user.name=a -c user.email=a@example.org commit -qm a'
        subprocess.run(["sh", "-ec", script, file], cwd=tmp_path, env={"PATH": "/usr/bin"}, check=True)
        return slices.recent_changes(tmp_path)

    monkeypatch.setattr(slices, "COMMITS_PER_TURN", 2)
    _, first = commit("Makefile")
    assert commit("README.md") == ({"Makefile"}, first)
    assert commit("Package.swift") == ({"Makefile", "Package.swift"}, first)
    assert commit("pyproject.toml")[1] != first


def test_each_covered_path_exists():
    files = subprocess.check_output(["git", "ls-files"], cwd=Path(__file__).parents[2], text=True).splitlines()
    paths = {path for paths in slices.COVERS.values() for path in paths}
    assert [path for path in paths if not any(fnmatch(file, f"{path}*") for file in files)] == []
