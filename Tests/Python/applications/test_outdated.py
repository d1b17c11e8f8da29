"""Which pods a new Secret replaces, and what is said of the pods that a step has waited for."""

import pytest
from gitops import outdated, pending
from shaped import Cluster, pod

MADE, BEFORE, AFTER, LATER = (f"2026-01-01T10:00:{second}Z" for second in ("10", "05", "15", "20"))


def reader(started, **reference):
    item = pod("erp", env=[{"valueFrom": {"secretKeyRef": {"name": "database", **reference}}}])
    state = {"running": {"startedAt": started}} if started else {"waiting": {"reason": "CreateContainerConfigError"}}
    item["status"]["containerStatuses"] = [{"name": "app", "state": state}]
    return item


def is_replaced(item, written=MADE, is_first=True, restarted=()):
    secret = {"metadata": {"name": "database", "creationTimestamp": MADE, "managedFields": [{"time": written}]}}
    return bool(outdated.pods([item], secret, is_first, list(restarted)))


@pytest.mark.parametrize("started", [None, MADE, AFTER])
def test_a_pod_that_has_waited_for_the_first_secret_stays(started):
    assert not is_replaced(reader(started))


def test_a_pod_that_has_started_without_an_optional_secret_is_replaced():
    assert is_replaced(reader(BEFORE, optional=True))
    assert not is_replaced(reader(AFTER, optional=True))


@pytest.mark.parametrize("is_first", [True, False])
def test_a_changed_secret_replaces_the_pods_that_had_started(is_first):
    replaced = [is_replaced(reader(started), AFTER, is_first) for started in (MADE, AFTER, LATER, None)]
    assert replaced == [True, True, False, False]


def test_a_volume_is_read_when_its_pod_starts():
    item = pod("erp", volumes=[{"secret": {"secretName": "database"}}])
    item["status"] = {"startTime": BEFORE}
    assert not is_replaced(item)
    assert is_replaced(item, AFTER)


def test_a_workload_that_the_operator_restarts_is_left_to_it():
    target = {"kind": "Deployment", "name": "erp", "namespace": "shop"}
    assert not is_replaced(reader(MADE), AFTER, is_first=False, restarted=[target])
    assert is_replaced(reader(MADE), AFTER, is_first=False, restarted=[target | {"name": "other"}])


class Logs(Cluster):
    def request(self, _, url):
        return "starting\npg_restore: error: no such role\nCommand was: SET ROLE\n"


def job(created, phase, state):
    item = pod("restore")
    item["metadata"] |= {"creationTimestamp": created, "ownerReferences": [{"kind": "Job", "name": "restore"}]}
    container = {"name": "app", "containerID": "1", "ready": phase == "Running", "restartCount": 0, "state": state}
    item["status"] = {"phase": phase, "containerStatuses": [container]}
    return item


def said_of(item):
    return list(pending.states(Logs(item), since=1767261610))


def test_a_failed_job_of_the_section_is_quoted():
    failed = {"terminated": {"exitCode": 1}}
    assert said_of(job(AFTER, "Failed", failed)) == [
        "pod shop/restore-1 has failed with exit status 1, and has printed `pg_restore: error: no such role`"
    ]
    assert said_of(job(BEFORE, "Failed", failed)) == []
    assert said_of(job(AFTER, "Succeeded", {"terminated": {"exitCode": 0}})) == []
    assert "is still running" in said_of(job(AFTER, "Running", {"running": {}}))[0]


def test_only_a_pod_that_is_not_ready_is_named():
    ready, waiting = pod("web"), pod("web", waits="ContainerCreating")
    for item in (ready, waiting):
        item["metadata"]["creationTimestamp"] = BEFORE
    assert said_of(ready) == []
    assert said_of(waiting) == ["pod shop/web-1 is not ready: ContainerCreating"]
