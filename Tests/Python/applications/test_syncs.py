"""Which syncs a save ends and starts, in orders of events that a lab reaches only by chance."""

from unittest.mock import Mock

import pytest
from gitops import repositories, sync
from gitops.kube import Conflict


def operation(phase, commit, started="1", **request):
    return {"phase": phase, "startedAt": started, "operation": {"sync": request}, "syncResult": {"revision": commit}}


@pytest.fixture
def advance(monkeypatch, tmp_path):
    """Takes a step for a Synced Application that was deployed at `old`, and returns what is done to its syncs."""

    def advance(commit, state, files=None, has_moved_on=False):
        done = []

        def patch(_, change):
            if has_moved_on and "resourceVersion" in change.get("metadata", {}):
                raise Conflict
            if "status" in change:
                done.append("start" if "operation" in change else "end")

        item = {"kind": "Application", "metadata": {"uid": "u", "resourceVersion": "7"}}
        item["status"] = {"sync": {"status": "Synced", "revision": commit}, "operationState": state}
        monkeypatch.setattr(sync, "wanted", lambda *_: commit)
        monkeypatch.setattr(sync, "inputs", lambda *_: files or commit)
        kube = Mock(all=lambda _, kind: [item] if kind == "Application" else [], patch=patch)
        sync.advance(kube, Mock(skips=lambda _: False))
        return done

    monkeypatch.setattr("gitops.project.STATE", tmp_path)
    assert advance("old", operation("Running", "old")) == []
    return advance


@pytest.mark.parametrize(
    ("state", "done"),
    [
        (operation("Succeeded", "old"), ["start"]),
        (operation("Succeeded", "old", started="2"), ["start"]),
        (operation("Succeeded", "new", started="2", resources=["web"]), ["start"]),
        (operation("Succeeded", "new", started="2"), []),
        (operation("Failed", "new", started="2"), []),
    ],
)
def test_an_edit_gets_one_whole_sync_of_its_commit(advance, state, done):
    assert advance("new", operation("Succeeded", "old")) == []
    assert advance("new", state) == done


def test_an_edit_of_another_app_runs_no_hook(advance):
    for _ in range(2):
        assert advance("new", operation("Succeeded", "old"), files="old") == []


def test_a_sync_that_was_ended_before_its_hooks_is_started_again(advance):
    assert advance("new", operation("Running", "new"), files="old") == ["end"]
    assert advance("new", operation("Failed", "new"), files="old") == ["start"]


def test_a_sync_is_ended_only_as_it_was_read(advance):
    assert advance("new", operation("Running", "old"), has_moved_on=True) == []
    assert advance("new", operation("Running", "old", started="2")) == ["end"]


@pytest.mark.parametrize(("started", "done"), [("1", ["end"]), ("2", [])])
def test_only_the_sync_of_an_earlier_save_is_ended_again_if_it_still_runs(advance, started, done):
    assert advance("new", operation("Running", "old")) == ["end"]
    assert advance("new", operation("Running", "old", started)) == done


@pytest.mark.parametrize(
    ("state", "seconds", "refreshes"),
    [(None, [0, 4], 0), (None, [0, 6, 7], 1), (None, [0, 6, 12], 2), (operation("Running", "old"), [0, 60], 0)],
)
def test_argo_cd_is_woken_if_it_does_not_begin_a_requested_sync(monkeypatch, state, seconds, refreshes):
    item = {"kind": "Application", "operation": {"sync": {}}, "status": {"operationState": state}}
    last = {"wanted": "old", "inputs": "old", "outdated": None, "owesSync": False}
    monkeypatch.setattr(sync, "wanted", lambda *_: "old")
    monkeypatch.setattr(sync, "refresh", Mock())
    for second in seconds:
        monkeypatch.setattr(sync, "time", Mock(time=Mock(return_value=1000 + second)))
        sync.take_step(Mock(), Mock(), item, last)
    assert sync.refresh.call_count == refreshes


@pytest.mark.parametrize(
    ("base", "edited", "counts"),
    [("job.yaml", "app/job.yaml", True), ("job.yaml", "other.yaml", False), ("../other.yaml", "other.yaml", True)],
)
def test_a_file_outside_its_folder_counts_only_if_the_app_leads_out(base, edited, counts, monkeypatch, tmp_path):
    def version():
        repositories.git(own, "add", "--all")
        return repositories.version_of(own, repositories.git(own, "write-tree"), "app")

    monkeypatch.setattr(repositories, "STATE", tmp_path)
    own = Mock(folder=tmp_path / "lab", remote=Mock(path="lab"))
    (own.folder / "app").mkdir(parents=True)
    (own.folder / "app/kustomization.yaml").write_text(f"resources: [{base}]")
    repositories.git(own, "init", "--quiet")
    before = version()
    (own.folder / edited).write_text("kind: Job")
    assert (version() != before) == counts
