"""Which repeated failures end the wait for a rollout."""

import time

import pytest
from gitops import project, repeats, status
from shaped import pod


def application(name, state="Synced"):
    spec = {"syncPolicy": {"automated": {"prune": True}}}
    return {"kind": "Application", "metadata": {"name": name}, "spec": spec, "status": {"sync": {"status": state}}}


def crashed(times, state="waiting"):
    item = pod("web")
    container = {"name": "web", "ready": False, "restartCount": times - 1, "state": {state: {"reason": "Crash"}}}
    item["status"]["containerStatuses"] = [container | {"lastState": {"terminated": {"exitCode": 1}}}]
    return item


@pytest.fixture
def is_certain(monkeypatch, tmp_path):
    """Judges one round, which remembers the earlier ones."""
    monkeypatch.setattr(project, "STATE", tmp_path)

    def judged(*pods, other="Synced", operation=None, refusals=(), now=0):
        monkeypatch.setattr(time, "time", lambda: now)
        findings = status.Findings(failing=["shop: it fails"])
        applications = [application("shop", "OutOfSync"), application("database", other)]
        repeats.judge(applications, [operation or {}, {}], list(pods), list(refusals), findings)
        return findings.is_certain

    return judged


def test_the_third_crash_is_certain_unless_the_container_runs_again(is_certain):
    assert not is_certain(crashed(2))
    assert not is_certain(crashed(3, "running"))
    assert is_certain(crashed(3))


@pytest.mark.parametrize("starting", [{"other": "OutOfSync"}, {"pods": [pod("database", waits="ContainerCreating")]}])
def test_it_must_crash_again_after_all_else_has_started(is_certain, starting):
    others, state = starting.get("pods", []), starting.get("other", "Synced")
    assert not any(is_certain(crashed(times), *others, other=state) for times in (2, 3, 4))
    assert not is_certain(crashed(4))
    assert is_certain(crashed(5))


def test_the_third_try_of_a_sync_is_certain(is_certain):
    tries = [is_certain(operation={"phase": "Running", "retryCount": count}) for count in (1, 2, 3)]
    assert tries == [False, False, True]


def test_a_refusal_of_vault_must_last(is_certain):
    assert not is_certain(refusals=["invalid audience"])
    assert not is_certain(now=3)
    assert not is_certain(refusals=["invalid audience"], now=5)
    assert is_certain(refusals=["invalid audience"], now=10)
