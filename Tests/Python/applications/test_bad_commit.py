"""Where a bad commit goes, with a repository on disk as the forge."""

from types import SimpleNamespace

import pytest
from gitops import bad_commit
from gitops.project import Remote, Repository, run


@pytest.fixture
def pushed(tmp_path, monkeypatch):
    """Pushes the bad commit of an Application that follows a revision, and returns a way to run git in the clone."""
    (tmp_path / ".gitconfig").write_text("[user]\nname = t\nemail = t@example.org\n")
    monkeypatch.setenv("HOME", str(tmp_path))
    own = Repository(
        str(tmp_path / "forge"), Remote.parse("https://forge.test/lab"), tmp_path / "lab", "master", ["one"]
    )
    own.folder.mkdir()
    (own.folder / "values.yaml").write_text("# targetPort: 80\nimage: app\n")
    script = "git init -b master; git add .; git commit -m first; git tag one; git clone --bare . ../forge"
    run("sh", "-ec", script, cwd=own.folder)

    def of(revision):
        source = {"path": ".", "targetRevision": revision}
        item = {"metadata": {"name": "app"}, "spec": {"source": source}, "status": {"resources": [{"kind": "Service"}]}}
        project = SimpleNamespace(namespace="argocd", repository=lambda _: own)
        bad_commit.push(bad_commit.targets(SimpleNamespace(all=lambda *_: [item]), project)[0])
        return lambda command: run("git", *command.split(), cwd=own.folder)

    return of


def test_head_is_the_default_branch_and_a_comment_is_no_key(pushed):
    git = pushed("HEAD")
    assert git("branch --show-current") == "master"
    assert git("-C ../forge log -1 --format=%s master") == "Change the image of app"


def test_a_pushed_revert_does_not_move_a_tag(pushed):
    git = pushed("one")
    git("revert --no-edit HEAD")
    git("push")
    assert "bad-commit" in git("-C ../forge show one:values.yaml")
