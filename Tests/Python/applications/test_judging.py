"""What is said about an Application, for states that a lab reaches only by chance."""

import time
from unittest.mock import Mock

import pytest
from gitops import bad_commit, causes, images, ingress, large_ids, provisioner, status, sync
from gitops.project import Remote

WEB = {"kind": "Deployment", "name": "web", "namespace": "shop", "status": "Synced"}
RETRYING = {"phase": "Running", "retryCount": 1, "startedAt": "1", "message": "no such kind"}


def application(name="web", state="Synced", health="Healthy", automated=None, **more):
    states = {"sync": {"status": state}, "health": {"status": health}, "resources": [WEB | {"status": state}]}
    spec = {"syncPolicy": {"automated": automated}}
    return {"kind": "Application", "metadata": {"name": name}, "spec": spec, "status": states | more}


def pod(owner, reason):
    metadata = {"name": "p", "namespace": "shop", "ownerReferences": [{"kind": "ReplicaSet", "name": f"{owner}-5d8f"}]}
    return {"metadata": metadata, "status": {"containerStatuses": [{"state": {"waiting": {"reason": reason}}}]}}


def judged(*items, pods=(), outdated=None):
    findings = status.Findings()
    for item in items:
        status.judge(item, status.last_operation(item, outdated), pods, findings)
    return findings


def test_each_application_has_its_own_error():
    message = "Failed: rpc error: code = Unknown desc = `helm template .` failed exit status 1: Error: app.yaml:3"
    chart = application("a", "Unknown", conditions=[{"type": "ComparisonError", "message": message}])
    kind = application("b", "OutOfSync", operationState=RETRYING)
    assert judged(chart, application(), kind).rejected == ["a: Error: app.yaml:3", "b: no such kind"]


def test_the_error_of_an_earlier_save_is_not_repeated():
    item = application(state="OutOfSync", operationState=RETRYING)
    assert judged(item, outdated=status.attempt(item)).problems == ["web: Deployment web is OutOfSync"]


@pytest.mark.parametrize(
    ("owner", "reason", "fails"),
    [("web", "ContainerCreating", False), ("web", "InvalidImageName", True), ("web-cache", "InvalidImageName", False)],
)
def test_a_rollout_fails_only_by_an_error_of_its_own_pods(owner, reason, fails):
    findings = judged(application(health="Progressing"), pods=[pod(owner, reason)])
    assert (bool(findings.failing), bool(findings.waiting)) == (fails, not fails)


def test_a_sync_is_started_only_where_argo_cd_would_wait():
    assert sync.needs_sync(application(state="OutOfSync"), None)
    assert not sync.needs_sync(application(state="OutOfSync", automated={}), None)
    failed = application(state="OutOfSync", automated={}, operationState={"phase": "Failed", "startedAt": "1"})
    assert sync.needs_sync(failed, status.attempt(failed))
    assert not sync.needs_sync(failed, None)


def test_a_refresh_without_an_answer_is_asked_for_again_with_another_value(monkeypatch):
    item, kube = application(), Mock()
    sync.refresh(kube, item)
    assert not sync.is_overdue(item)
    later = time.time_ns() + 21 * 10**9
    monkeypatch.setattr(time, "time_ns", lambda: later)
    assert sync.is_overdue(item)
    sync.refresh(kube, item)
    first, second = (call.args[1] for call in kube.patch.call_args_list)
    assert first != second and not sync.is_overdue(item)


@pytest.mark.parametrize(
    "url", ["https://Forge.test/Org/lab/", "git@forge.test:org/lab.git", "ssh://gitea@forge.test:2222/org/lab.git"]
)
def test_spellings_of_one_repository(url):
    assert Remote.parse(url).identity == "forge.test/org/lab"


def test_names_of_images():
    names = map(images.full_name, ["redis", "grafana/loki:3", "nas:5000/app"])
    assert list(names) == ["docker.io/library/redis:latest", "docker.io/grafana/loki:3", "nas:5000/app:latest"]


def test_a_load_balancer_does_not_take_the_nodes_ssh_port():
    assert provisioner.free_address({"spec": {"ports": [{"port": 22}]}}, []) == "10.77.0.100"


def unscheduled(message):
    item = pod("web", "")
    item["status"] = {"conditions": [{"reason": "Unschedulable", "message": f"0/1 nodes are available: {message}"}]}
    return judged(application(health="Progressing"), pods=[item])


def test_a_pending_pod_has_the_schedulers_reason():
    (error,) = unscheduled("1 Insufficient cpu. preemption: 0/1 nodes are available").failing
    assert error.startswith("web: Deployment web: its requests do not fit on the node (1 Insufficient cpu); give")
    waiting = unscheduled("pod has unbound immediate PersistentVolumeClaims. preemption: none")
    assert waiting.failing == [] and waiting.waiting[0].endswith("pod has unbound immediate PersistentVolumeClaims")


def test_a_digest_replaces_the_tag():
    pinned = images.full_name("nas:5000/cms:latest@sha256:ab")
    assert (pinned, images.repository(pinned)) == ("nas:5000/cms@sha256:ab", "nas:5000/cms")
    assert images.repository("nas:5000/cms:latest") == "nas:5000/cms"


def test_only_large_ids_change():
    assert large_ids.in_text("app:x:100000:65534:room 70000:/:/bin/sh\n") == "app:x:65533:65534:room 70000:/:/bin/sh\n"


def test_a_workload_that_is_being_pruned_has_no_error_and_is_not_announced():
    old = [WEB | {"status": "OutOfSync", "requiresPruning": True}]
    item = application(state="OutOfSync", automated={"prune": True}, resources=old)
    findings = judged(item, pods=[pod("web", "InvalidImageName")])
    assert (findings.failing, findings.notes, findings.awaits_sync) == ([], [], True)


@pytest.mark.parametrize(("pattern", "path"), [("/.+", "/drill"), ("^/item/[0-9]+$", "/item/1"), ("^/[A-Z]{9}", "")])
def test_a_regular_expression_is_requested_by_an_example(pattern, path):
    assert ingress.example(pattern) == path


def test_a_host_gets_a_note_only_if_its_app_knows_no_page(monkeypatch):
    answers = {("a.test", "/"): 200, ("a.test", "/api/"): 404, ("b.test", "/x"): 404, ("b.test", "/y"): 404}
    monkeypatch.setattr(ingress, "named_pages", lambda _: answers)
    monkeypatch.setattr(ingress, "status", lambda *page: answers[page])
    assert ingress.check(None) == ([], ["b.test reaches its app, which answers 404"])


@pytest.mark.parametrize(
    ("revision", "is_automated", "since", "undone"),
    [("a", True, 60, ["Deployment web"]), ("new", True, 60, []), ("a", False, 60, []), ("a", True, 61, [])],
)
def test_only_a_sync_without_a_new_commit_has_undone_a_step(revision, is_automated, since, undone):
    results = [WEB | {"message": "deployment.apps/web configured"}, WEB | {"name": "b", "message": "b unchanged"}]
    state = {
        "startedAt": "1970-01-01T00:01:00Z",
        "operation": {"initiatedBy": {"automated": is_automated}},
        "syncResult": {"revision": revision, "resources": results},
    }
    assert causes.set_back(application(operationState=state, history=[{"revision": "a"}]), since) == undone


@pytest.mark.parametrize(
    ("key", "line", "broken"),
    [
        ("targetPort", "  - {port: 80, targetPort: {{ .Values.port }}}", "  - {port: 80, targetPort: 59999}"),
        ("image", '  image: "{{ .repo }}:{{ .tag | default "1" }}" # Own', "  image: bad-commit.invalid/app # Own"),
        ("image", "image: {repository: web}\n# image: old\nimage:\n  tag: 1", None),
    ],
)
def test_a_bad_commit_changes_only_plain_values(key, line, broken):
    assert bad_commit.with_mistake(line, key) == (broken or line)


def test_what_was_there_before_the_save_and_is_gone_was_pruned():
    findings = status.Findings()
    status.judge(application(), {}, [], findings, had=["Deployment web", "PersistentVolumeClaim data"])
    assert findings.notes == ["web: pruned PersistentVolumeClaim data"]
