"""Finds the pods that still have what a Secret held before its last write."""

from collections.abc import Iterator

from .kube import Object, dig, mappings
from .status import is_of_job, is_pod_of


def references(part: Object, secret: str) -> list[Object]:
    found = (one.get(key) for one in mappings(part) for key in ("secretKeyRef", "secretRef", "secret"))
    return [one for one in found if one and secret in (dig(one, "name"), dig(one, "secretName"))]


def readings(pod: Object, secret: str) -> Iterator[tuple[str, Object]]:
    """The time at which a pod has followed each of its references to a Secret. One that still waits has none."""
    spec, status = pod["spec"], pod["status"]
    for volume in spec.get("volumes", []) if "startTime" in status else []:
        yield from ((status["startTime"], one) for one in references(volume, secret))
    states = {one["name"]: one for key in ("initContainerStatuses", "containerStatuses") for one in status.get(key, [])}
    for container in spec.get("initContainers", []) + spec["containers"]:
        runs = mappings([dig(states, container["name"], key) for key in ("state", "lastState")])
        if started := next((one["startedAt"] for one in runs if one.get("startedAt")), None):
            yield from ((started, one) for one in references(container, secret))


def pods(candidates: list[Object], secret: Object, is_first: bool, restarted: list[Object]) -> list[Object]:
    """Those to replace. An app may be installing itself, so a pod that has the current Secret must stay.

    `is_first` says that nothing was delivered to this Secret before. The operator itself restarts some workloads.
    """
    metadata = secret["metadata"]
    written = max(one["time"] for one in metadata["managedFields"])
    is_new = is_first and written == metadata["creationTimestamp"]

    def is_outdated(pod: Object) -> bool:
        # These times have whole seconds. But a pod that needs a Secret cannot have started before it was made.
        read = readings(pod, metadata["name"])
        return any(time <= written and (reference.get("optional") or not is_new) for time, reference in read)

    def comes_back(pod: Object) -> bool:
        return bool(pod["metadata"].get("ownerReferences")) and not is_of_job(pod)

    left = [pod for pod in candidates if not any(is_pod_of(workload, pod) for workload in restarted)]
    return [pod for pod in left if comes_back(pod) and is_outdated(pod)]
