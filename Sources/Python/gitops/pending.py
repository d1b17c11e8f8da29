"""The state of the pods that a step of a runbook may have waited for."""

from collections.abc import Iterator
from contextlib import suppress
from datetime import datetime

from . import status
from .kube import Failure, Kube, Object, dig, name_of, path_of

MOST = 3


def unfinished(pod: Object, since: float) -> str | None:
    """What a pod lacks to be ready, or to complete its job. A job from before the section does not count."""
    phase = pod["status"].get("phase")
    is_new = datetime.fromisoformat(pod["metadata"]["creationTimestamp"]).timestamp() >= int(since)
    if status.is_of_job(pod) and not is_new:
        return None
    if phase == "Failed" and is_new:
        ends = (dig(one, "state", "terminated", "exitCode") for one in containers(pod))
        return "has failed" + next((f" with exit status {code}" for code in ends if code), "")
    if status.is_starting(pod):
        waits = (dig(one, "state", "waiting", "reason") for one in containers(pod))
        why = status.pod_error(pod) or status.why_unscheduled(pod) or next(filter(None, waits), None)
        return f"is not ready: {why}" if why else "runs, but is not ready"
    return "is still running" if status.is_of_job(pod) and phase == "Running" else None


def containers(pod: Object) -> list[Object]:
    return [one for key in ("initContainerStatuses", "containerStatuses") for one in pod["status"].get(key, [])]


def last_output(kube: Kube, pod: Object) -> str:
    """The last error, or else the last line, of the first container that has started and has not succeeded."""
    for one in containers(pod):
        if one.get("containerID") and dig(one, "state", "terminated", "exitCode") != 0:
            with suppress(Failure):
                log = kube.request("GET", f"{path_of(pod)}/log?tailLines=5&container={one['name']}")
                if lines := log.strip().splitlines():
                    errors = [line for line in lines if "error" in line.lower()]
                    return f", and has printed `{status.shortened((errors or lines)[-1])}`"
    return ""


def states(kube: Kube, since: float) -> Iterator[str]:
    """The newest pods come first, since the step may have made them."""
    pods = sorted(kube.all("v1", "Pod"), key=lambda pod: pod["metadata"]["creationTimestamp"], reverse=True)
    found = [(pod, state) for pod in pods if (state := unfinished(pod, since))]
    for pod, state in found[:MOST]:
        yield f"pod {name_of(pod)} {state}{last_output(kube, pod)}"
