"""Which hooks a new image runs. The recordings of `releases` have them in a cluster."""

from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from gitops import releases, sync
from gitops.project import remembered
from gitops.reading import fields
from gitops.reading.render import Rendered
from gitops.status import Findings, attempt
from shaped import Cluster, pod, thing

IMAGE = "git.acme.test/acme/shop"
OLD_SYNC = {"phase": "Succeeded", "startedAt": "1", "operation": {"sync": {}}, "syncResult": {"revision": "a"}}
UPDATER = {"applicationRefs": [{"namePattern": "sh*", "images": [{"imageName": f"{IMAGE}:1"}]}]}


def job(phase="PreSync", key="argocd.argoproj.io/hook"):
    spec = {"template": {"spec": {"containers": [{"name": "migrate", "image": f"{IMAGE}:1"}]}}}
    return thing("Job", "migrate", metadata={"annotations": {key: phase}}, spec=spec)


class Release(Cluster):
    """A cluster whose Application `shop` was Synced, and has just got a new image under its old tag."""

    def __init__(self, monkeypatch, objects, annotations=None, has_edited_hook=False):
        status = {"sync": {"status": "Synced", "revision": "b"}, "operationState": OLD_SYNC}
        status["summary"] = {"images": [f"{IMAGE}:1"]}
        self.application = thing("Application", "shop", metadata={"annotations": annotations or {}}, status=status)
        super().__init__(self.application, pod("shop", image=f"{IMAGE}:1"))
        self.patch, self.delete = Mock(), Mock()
        self.project = Mock(images=[{"name": IMAGE, "version": "2"}], nodes=["pi1"], skips=lambda _: False)
        files = SimpleNamespace(name="shop", rendered=Rendered(objects))
        monkeypatch.setattr(fields, "applications", lambda *_: [files])
        monkeypatch.setattr(releases, "id_of", lambda _, name: name)
        monkeypatch.setattr(releases, "load", Mock())
        monkeypatch.setattr(releases.images, "tag", Mock())
        monkeypatch.setattr(sync, "wanted", lambda *_: "b")
        with remembered("refreshed") as refreshed:
            refreshed["shop"] = {"wanted": "b", "outdated": attempt(self.application), "owesSync": has_edited_hook}
        releases.deliver(self, self.project)

    def step(self):
        """Whether the lab starts a sync, and whether it replaces the pod."""
        items = sync.advance(self, self.project)
        releases.advance(self, self.project, items, self.all("v1", "Pod"), Findings())
        return "operation" in self.application, self.delete.called


@pytest.fixture(autouse=True)
def state(monkeypatch, tmp_path):
    monkeypatch.setattr("gitops.project.STATE", tmp_path)


@pytest.mark.parametrize("has_edited_hook", [False, True])
@pytest.mark.parametrize("hook", [job(), job("pre-install, pre-upgrade", "helm.sh/hook")])
def test_a_new_image_alone_runs_no_hook(monkeypatch, hook, has_edited_hook):
    release = Release(monkeypatch, [hook], has_edited_hook=has_edited_hook)
    assert release.step() == (False, True)
    assert releases.hooks_left_out(release, release.project) == {"shop": ["Job migrate"]}


def test_a_hook_that_no_sync_runs_is_not_missed(monkeypatch):
    release = Release(monkeypatch, [job("test", "helm.sh/hook")])
    assert releases.hooks_left_out(release, release.project) == {}


def test_the_pods_wait_for_the_sync_that_an_edited_object_starts(monkeypatch):
    release = Release(monkeypatch, [job()])
    release.application["spec"] = {"syncPolicy": {"automated": {"prune": True}}}
    release.application["status"]["sync"]["status"] = "OutOfSync"
    assert release.step() == (False, False)
    release.application["status"]["sync"]["status"] = "Synced"
    release.application["status"]["operationState"] = OLD_SYNC | {"startedAt": "2"}
    assert release.step() == (False, True)
    assert releases.hooks_left_out(release, release.project) == {}


@pytest.mark.parametrize(
    ("listed", "objects", "is_synced"),
    [
        (f"other=redis, app={IMAGE}:latest", [], True),
        ("", [thing("ImageUpdater", "all", spec=UPDATER)], True),
        ("other=redis", [], False),
    ],
)
def test_an_image_updater_has_the_hooks_run_first(monkeypatch, listed, objects, is_synced):
    release = Release(monkeypatch, [job(), *objects], {"argocd-image-updater.argoproj.io/image-list": listed})
    assert release.step() == (is_synced, not is_synced)
