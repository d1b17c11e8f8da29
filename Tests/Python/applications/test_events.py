"""Which events end the wait for a rollout, and which Applications are not judged yet."""

import time

import pytest
from gitops import events, project, status
from shaped import Cluster, pod, thing

NO_ACCOUNT = 'Error creating: pods "migrate-" is forbidden: serviceaccount "migrate" not found'
HOOK = {"kind": "Job", "name": "migrate", "namespace": "shop", "hookType": "PreSync", "hookPhase": "Running"}
WEB = {"kind": "Deployment", "name": "web", "namespace": "shop", "status": "Synced"}
BINDING = {"kind": "RoleBinding", "name": "operator", "status": "Synced"}


def application(name, *resources, state="Synced", **more):
    states = {"sync": {"status": state}, "resources": list(resources)} | more
    spec = {"syncPolicy": {"automated": {"prune": True}}}
    return {"kind": "Application", "metadata": {"name": name}, "spec": spec, "status": states}


@pytest.fixture
def after(monkeypatch, tmp_path):
    """The failures that are certain once a state has lasted for some seconds."""
    monkeypatch.setattr(project, "STATE", tmp_path)

    def judged(seconds, cluster, *applications, hooks=(HOOK,)):
        operations = [{"syncResult": {"resources": list(hooks)}}] + [{}] * (len(applications) - 1)
        for now in (0, seconds):
            monkeypatch.setattr(time, "time", lambda now=now: now)
            findings = status.Findings(waiting=["not yet"])
            events.judge(cluster, applications, operations, cluster.all("v1", "Pod"), findings)
        assert findings.is_certain == bool(findings.failing)
        return findings.failing

    return judged


@pytest.fixture
def hook():
    job = thing("Job", "migrate", "batch/v1", spec={"template": {"spec": {"serviceAccountName": "migrate"}}})
    cluster = Cluster(job)
    cluster.report(job, "FailedCreate", NO_ACCOUNT)
    return cluster


def test_a_hook_without_its_account_is_quoted(after, hook):
    shop = application("shop", state="OutOfSync")
    assert after(1, hook, shop) == []
    assert after(4, hook, shop) == [f"shop: Job migrate: FailedCreate: {NO_ACCOUNT}"]


def test_an_event_is_history_once_the_object_has_come(after, hook):
    hook.items.append(thing("ServiceAccount", "migrate"))
    assert after(60, hook, application("shop")) == []


def test_the_hook_of_an_earlier_save_does_not_count(after, hook):
    assert after(60, hook, application("shop"), hooks=()) == []


def test_another_application_may_still_bring_it(after, hook):
    assert after(60, hook, application("shop"), application("accounts", state="OutOfSync")) == []


def test_a_refusal_is_history_once_a_pod_was_created(after):
    workload = thing("StatefulSet", "web", "apps/v1", spec={"replicas": 3, "template": {"spec": {}}})
    cluster, shop = Cluster(workload), application("shop", WEB | {"kind": "StatefulSet"})
    cluster.report(workload, "FailedCreate", 'pods "web-0" is forbidden: violates PodSecurity "restricted:latest"')
    assert "violates PodSecurity" in after(4, cluster, shop)[0]
    cluster.report(workload, "SuccessfulCreate", "create Pod web-0")
    assert after(4, cluster, shop) == []


def test_another_application_may_still_loosen_the_namespace(after):
    workload = thing("StatefulSet", "web", "apps/v1", spec={"replicas": 3, "template": {"spec": {}}})
    cluster, shop = Cluster(workload), application("shop", WEB | {"kind": "StatefulSet"})
    cluster.report(workload, "FailedCreate", 'pods "web-0" is forbidden: violates PodSecurity "restricted:latest"')
    assert not after(60, cluster, shop, application("namespaces") | {"operation": {"sync": {}}})
    assert after(4, cluster, shop, application("namespaces"))


def test_a_secret_gets_more_time_if_a_program_may_write_it(after):
    web = pod("web", waits="ContainerCreating", volumes=[{"secret": {"secretName": "tls"}}])
    cluster = Cluster(web)
    cluster.report(web, "FailedMount", 'MountVolume.SetUp failed for volume "v" : secret "tls" not found')
    assert after(4, cluster, application("shop", WEB))
    assert not after(4, cluster, application("shop", WEB, BINDING))
    assert after(21, cluster, application("shop", WEB, BINDING))
    cluster.items.append(pod("operator", waits="ContainerCreating"))
    assert not after(60, cluster, application("shop", WEB, BINDING))


@pytest.mark.parametrize(
    ("message", "is_certain"),
    [
        ("Error: couldn't find key word in Secret shop/login", True),
        ("Error: container has runAsNonRoot and image will run as root", True),
        ("Error: failed to sync secret cache: timed out waiting for the condition", False),
        ('Failed to pull image "web:2": dial tcp: i/o timeout', False),
    ],
)
def test_only_some_errors_of_a_pod_are_final(after, message, is_certain):
    variable = {"valueFrom": {"secretKeyRef": {"name": "login", "key": "word"}}}
    web = pod("web", waits="CreateContainerConfigError", env=[variable])
    cluster = Cluster(web, thing("Secret", "login", data={"password": ""}))
    cluster.report(web, "Failed", message)
    assert bool(after(4, cluster, application("shop", WEB))) == is_certain


@pytest.mark.parametrize(
    ("entry", "awaited"),
    [
        ({"status": "OutOfSync", "requiresPruning": True}, {"notice": "notice: its root is about to prune it"}),
        ({"status": "OutOfSync"}, {"notice": "notice: its root is about to update it"}),
        ({"status": "Synced"}, {}),
    ],
)
def test_a_rejected_application_waits_for_its_root(entry, awaited):
    child = application("notice", conditions=[{"type": "ComparisonError", "message": "app path does not exist"}])
    root = application("fleet", {"kind": "Application", "name": "notice"} | entry)
    assert status.awaiting_root([root, child]) == awaited
