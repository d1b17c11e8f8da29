"""Finds the events of Kubernetes after which a rollout cannot succeed, so that nobody waits for its timeout."""

import re
import time
from collections.abc import Iterator
from dataclasses import dataclass

from . import references, status
from .kube import Kube, Object, dig, new
from .project import remembered

REASONS = ("FailedCreate", "FailedScheduling", "FailedMount", "Failed")
#: A wait does not help against these.
REFUSAL = re.compile(
    r"violates PodSecurity| is invalid: |must specify |runAsNonRoot|InvalidImageName|executable file not found"
    r"|^Failed to pull image.*(not found|Forbidden|no such host|access denied)"
)
#: Another Application may bring a looser label for the namespace, or a LimitRange.
OF_NAMESPACE = re.compile(r"violates PodSecurity|must specify ")
#: How many seconds an obstacle must last: in general, and if a program in the cluster may still remove it.
SHORT, LONG = 3, 20


@dataclass(frozen=True)
class Obstacle:
    application: str
    #: That of the pod, or of the workload that cannot create one.
    uid: str
    #: The Application's object, and the event's reason.
    subject: str
    message: str
    lacks: list[references.Reference]


def order(event: Object) -> int:
    return int(event["metadata"]["resourceVersion"])


def select(kube: Kube, fields: str) -> list[Object]:
    return sorted(kube.request("GET", f"/api/v1/events?fieldSelector={fields}")["items"], key=order)


def lacks_pods(workload: Object) -> bool:
    state = workload.get("status", {})
    if workload["kind"] == "Job":
        return not any(state.get(key) for key in ("active", "succeeded", "conditions"))
    if workload["kind"] == "DaemonSet":
        return bool(state.get("currentNumberScheduled", 0) < state.get("desiredNumberScheduled", 0))
    return bool(state.get("replicas", 0) < workload["spec"].get("replicas", 0))


def still_stuck(kube: Kube, event: Object, pods: list[Object]) -> Object | None:
    """The pod or the workload of an event, unless it has got on since. Events stay for an hour."""
    about = event["involvedObject"]
    if about["kind"] == "Pod":
        return next((pod for pod in pods if pod["metadata"]["uid"] == about["uid"] and status.is_starting(pod)), None)
    if about["kind"] not in ("Job", "ReplicaSet", "StatefulSet", "DaemonSet"):
        return None
    found = kube.find(new(about["apiVersion"], about["kind"], f"{about['namespace']}/{about['name']}"))
    if not found or found["metadata"]["uid"] != about["uid"] or not lacks_pods(found):
        return None
    successes = select(kube, f"reason=SuccessfulCreate,involvedObject.uid={about['uid']}")
    return None if any(order(one) > order(event) for one in successes) else found


def applied(item: Object, operation: Object) -> list[Object]:
    """The objects that are as Git has them now, with the hooks that are running."""
    results = dig(operation, "syncResult", "resources") or []
    hooks = [one for one in results if one.get("hookType") and one.get("hookPhase") == "Running"]
    return hooks + [one for one in status.resources(item) if one.get("status") == "Synced" and not one.get("hook")]


def is_part_of(resource: Object, item: Object) -> bool:
    identity = item["kind"], item["metadata"]["namespace"], item["metadata"]["name"]
    return identity == (resource["kind"], resource.get("namespace"), resource["name"]) or status.is_pod_of(
        resource, item
    )


def obstacles(kube: Kube, owned: dict[str, list[Object]], pods: list[Object]) -> Iterator[Obstacle]:
    """`owned` has the applied objects of each Application."""
    for event in reversed(select(kube, "type=Warning")):
        if event.get("reason") not in REASONS or not (stuck := still_stuck(kube, event, pods)):
            continue
        message, metadata = event.get("message", ""), stuck["metadata"]
        spec = dig(stuck, "spec", "template", "spec") or stuck["spec"]
        words = re.split(r"""[\s"/:,]+""", message)
        lacking = references.missing(kube, metadata["namespace"], spec)
        lacks = [one for one in lacking if (one.key or one.name) in words]
        if lacks or REFUSAL.search(message) and (stuck["kind"] != "Pod" or status.pod_error(stuck)):
            for name, resources in owned.items():
                for resource in (one for one in resources if is_part_of(one, stuck)):
                    subject = f"{status.label(resource)}: {event['reason']}"
                    yield Obstacle(name, metadata["uid"], subject, status.shortened(message), lacks)


def may_write_settings(resource: Object) -> bool:
    """Whether it lets a program of the cluster write Secrets or ConfigMaps."""
    return resource["kind"] in ("RoleBinding", "ClusterRoleBinding") or resource.get("group") == "secrets.hashicorp.com"


def is_at_work(pod: Object) -> bool:
    is_running_job = status.is_of_job(pod) and pod["status"].get("phase") == "Running"
    return (is_running_job or status.is_starting(pod)) and not status.pod_error(pod)


def patience(one: Obstacle, found: list[Obstacle], applications: list[Object], pods: list[Object]) -> int | None:
    """How long an obstacle must last to be final; None while what it lacks may be on its way."""
    if not one.lacks and not OF_NAMESPACE.search(one.message):
        return SHORT
    others = [item for item in applications if item["metadata"]["name"] not in {each.application for each in found}]
    if any(item.get("operation") or not status.is_synced(item) for item in others):
        return None
    has_writers = any(may_write_settings(each) for item in applications for each in status.resources(item))
    if not one.lacks or not has_writers or not all(each.is_setting for each in one.lacks):
        return SHORT
    stuck = {each.uid for each in found}
    return None if any(is_at_work(pod) for pod in pods if pod["metadata"]["uid"] not in stuck) else LONG


def judge(
    kube: Kube, applications: list[Object], operations: list[Object], pods: list[Object], findings: status.Findings
) -> None:
    """Adds the events that make a failure certain. Each Application has its sync of this save in `operations`."""
    owned = {one["metadata"]["name"]: applied(one, sync) for one, sync in zip(applications, operations, strict=True)}
    found = list(obstacles(kube, owned, pods)) if findings.problems and not findings.is_incomplete else []
    # Argo CD tries again for minutes, and the API server refuses each time.
    findings.is_certain |= not findings.is_incomplete and any(" is invalid: " in line for line in findings.rejected)
    with remembered("obstacles") as since:
        earlier, now = dict(since), time.time()
        since.clear()
        for one in found:
            if (seconds := patience(one, found, applications, pods)) is None:
                continue
            if now - since.setdefault(one.uid, earlier.get(one.uid, now)) >= seconds:
                findings.is_certain = True
                if not any(one.message.removeprefix("Error: ") in line for line in findings.failing):
                    findings.failing.append(f"{one.application}: {one.subject}: {one.message}")
