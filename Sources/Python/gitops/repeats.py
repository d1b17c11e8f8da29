"""Finds the failures that only repeat themselves: a crash loop, a sync that is tried again, a refusal of Vault.

Any of them may come from another part that is still starting. So one is certain only if it has happened three times,
and once more since everything else came to rest.
"""

import time

from . import events, status
from .kube import Object, dig
from .project import remembered

TIMES = 3
#: Vault is asked in each round, so each period of this many seconds counts as one refusal.
SECONDS_A_REFUSAL = 2


def has_crashed(container: Object) -> bool:
    """The kubelet kills a container whose probe is slow, and that may be the host's fault."""
    end = dig(container, "state", "terminated") or dig(container, "lastState", "terminated") or {}
    was_killed = end.get("exitCode") in (137, 143) and end.get("reason") != "OOMKilled"
    return bool(container["restartCount"]) and not dig(container, "state", "running") and not was_killed


def crashes(pods: list[Object]) -> dict[str, int]:
    """How often each container has failed that is not running again."""
    return {
        f"{pod['metadata']['uid']} {one['name']}": one["restartCount"] + 1
        for pod in filter(status.is_starting, pods)
        for one in pod["status"].get("initContainerStatuses", []) + pod["status"].get("containerStatuses", [])
        if has_crashed(one)
    }


def is_anything_at_work(applications: list[Object], pods: list[Object], findings: status.Findings) -> bool:
    """The pods of a hook do not count if its sync has failed before."""
    broken = {line.partition(": ")[0] for line in findings.problems} if findings.rejected + findings.failing else set()
    others = [item for item in applications if item["metadata"]["name"] not in broken]
    working = [pod for pod in pods if events.is_at_work(pod) and not (findings.rejected and status.is_of_job(pod))]
    is_syncing = any(one.get("operation") or not status.is_synced(one) for one in others)
    return findings.is_incomplete or bool(working) or is_syncing


def judge(
    applications: list[Object],
    operations: list[Object],
    pods: list[Object],
    refusals: list[str],
    findings: status.Findings,
) -> None:
    """Each Application has its sync of this save in `operations`."""
    with remembered("repeats") as at_rest, remembered("refused since") as since:
        now, earlier = time.time(), dict(since)
        since.clear()
        since.update({line: earlier.get(line, now) for line in refusals})
        if not findings.rejected + findings.failing or is_anything_at_work(applications, pods, findings):
            at_rest.clear()
            return
        counts = crashes(pods) | {line: 1 + int((now - began) // SECONDS_A_REFUSAL) for line, began in since.items()}
        for item, operation in zip(applications, operations, strict=True):
            if operation.get("phase") == "Running" and operation.get("retryCount"):
                counts[status.attempt(item)] = operation["retryCount"]
        for key, count in counts.items():
            findings.is_certain |= count > at_rest.setdefault(key, count) and count >= TIMES
