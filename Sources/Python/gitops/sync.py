"""Brings Argo CD to the newest commit at once. Probes only refresh: in a drill, only the runbook repairs."""

import time

from . import repositories
from .kube import Kube, Object, dig, mappings
from .project import ARGO, Project, digest, remembered
from .status import REFRESH, attempt, deployed, is_refreshing, is_synced, last_operation


def wanted(item: Object, project: Project) -> str:
    """A digest of all that an Application or an ApplicationSet is rendered from."""
    commits = [
        repositories.commit_of(own, str(source.get("targetRevision") or source.get("revision") or "HEAD"))
        for source in mappings(item.get("spec"))
        if (own := project.repository(source.get("repoURL")))
    ]
    return digest([item.get("spec"), commits])


def advance(kube: Kube, project: Project) -> list[Object]:
    """Takes the next step for each Application and ApplicationSet, and returns them as they are after it."""
    items = kube.all(ARGO, "ApplicationSet") + kube.all(ARGO, "Application")
    with remembered("refreshed") as refreshed:
        for item in items:
            metadata = item["metadata"]
            if project.skips(item):
                # Argo CD does not touch it, so it could never be pruned.
                if metadata.get("deletionTimestamp"):
                    kube.patch(item, {"metadata": {"finalizers": None}})
            elif not is_refreshing(item):
                last, now = refreshed.get(metadata["uid"]), wanted(item, project)
                if not last or last["wanted"] != now:
                    refresh(kube, item, ends_sync=bool(last))
                    refreshed[metadata["uid"]] = {"wanted": now, "outdated": attempt(item) if last else None}
                elif is_syncing(item) and attempt(item) == last["outdated"]:
                    # Argo CD overwrites a request to end if it arrives during a try that then fails.
                    refresh(kube, item, ends_sync=True)
                elif item["kind"] == "Application" and needs_sync(item, last["outdated"]):
                    start_sync(kube, item)
            elif item["kind"] == "Application" and is_overdue(item):
                refresh(kube, item)
    return items


def is_syncing(item: Object) -> bool:
    return bool(dig(item, "status", "operationState", "phase") == "Running")


def is_overdue(item: Object) -> bool:
    """Whether Argo CD may have missed the request for a refresh, whose value ends with its time."""
    asked = dig(item, "metadata", "annotations", REFRESH["Application"]).rpartition("-")[2]
    return asked.isdigit() and abs(time.time_ns() - int(asked)) > 20e9


def refresh(kube: Kube, item: Object, ends_sync: bool = False) -> None:
    # After an error or a missed request, only another value wakes the controller.
    key, value = REFRESH[item["kind"]], f"normal-{time.time_ns()}"
    if item["kind"] == "ApplicationSet":
        # Only a cleared status shows its next answer.
        item["status"] = {}
        kube.patch(item, {"status": {"conditions": None}}, "/status")
    change: Object = {"metadata": {"annotations": {key: value}}}
    # Argo CD would retry the old commit for minutes, and only then look at the new one.
    if ends_sync and is_syncing(item):
        change["status"] = {"operationState": {"phase": "Terminating"}}
    kube.patch(item, change)
    item["metadata"].setdefault("annotations", {})[key] = value


def needs_sync(item: Object, outdated: str | None) -> bool:
    """Whether it waits for a person: it has no automatic sync, or Argo CD has given up on an earlier one."""
    if item.get("operation") or last_operation(item, outdated) or is_synced(item):
        return False
    automated = dig(item, "spec", "syncPolicy", "automated")
    is_manual = automated is None or automated.get("enabled") is False
    has_failed = dig(item, "status", "operationState", "phase") in ("Failed", "Error")
    return dig(item, "status", "sync", "status") == "OutOfSync" and (is_manual or has_failed)


def start_sync(kube: Kube, item: Object) -> None:
    policy = dig(item, "spec", "syncPolicy") or {}
    request = {key: dig(item, "status", "sync", key) for key in ("revision", "revisions")}
    request |= {"prune": bool(dig(policy, "automated", "prune")), "syncOptions": policy.get("syncOptions")}
    item["operation"] = {"sync": request, "initiatedBy": {"username": "drillctl"}, "retry": {"limit": 5}}
    kube.patch(item, {"operation": item["operation"], "status": {"operationState": None}})


def begin_save(kube: Kube) -> None:
    """Has all that is not synced begin again: the save may have listed a host, or added a stand-in."""
    with remembered("refreshed") as refreshed, remembered("deployed") as before:
        for item in kube.all(ARGO, "Application"):
            before[item["metadata"]["uid"]] = deployed(item)
            last = refreshed.get(item["metadata"]["uid"], {})
            if not is_synced(item):
                last["wanted"] = None
            elif dig(item, "status", "operationState", "phase") == "Succeeded":
                # That sync belongs to an earlier save.
                last["outdated"] = attempt(item)
