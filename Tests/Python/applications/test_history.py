"""Which commits the lab's repository gets."""

from types import SimpleNamespace

import pytest
from gitops import project, repositories


@pytest.fixture
def push(tmp_path, monkeypatch):
    """Writes some files, pushes the working tree, and returns the number of commits."""
    (tmp_path / ".gitconfig").write_text("[user]\nname = t\nemail = t@example.org\n")
    monkeypatch.setenv("HOME", str(tmp_path))
    for module in (project, repositories):
        monkeypatch.setattr(module, "STATE", tmp_path)
    heads = []
    monkeypatch.setattr(repositories, "push", lambda _, commit, branches: heads.append(commit))
    own = project.Repository("", project.Remote.parse("https://forge.test/lab"), tmp_path / "lab")
    (own.folder / ".gate").mkdir(parents=True)
    monkeypatch.setattr(repositories, "LAB", own.folder)

    def of(files, drill_files=()):
        for name, text in files.items():
            (own.folder / name).write_text(text)
        repositories.push_all(SimpleNamespace(repositories=[own]), drill_files)
        return int(repositories.git(own, "rev-list", "--count", heads[-1]))

    return of


def test_there_is_a_history_and_each_save_adds_to_it(push):
    assert [push({"a.yaml": text}) for text in "112"] == [2, 2, 3]


@pytest.mark.parametrize(
    ("template", "withheld", "commits"),
    [
        ("a: b", {"RECOVERY.md": "apiVersion", ".gate/rules.yml": "apiVersion"}, 2),
        ('a: {{ .Files.Get "RECOVERY.md" }}', {"RECOVERY.md": "text"}, 3),
        ("a: b", {"fault.yaml": "apiVersion: v1"}, 3),
        ("a: b", {"a.yaml": "a: edited since"}, 3),
    ],
)
def test_a_restore_commits_only_what_may_be_deployed(push, template, withheld, commits):
    push({"a.yaml": template, "RECOVERY.md": ""})
    assert push(withheld, drill_files=["RECOVERY.md", "fault.yaml", ".gate"]) == commits
