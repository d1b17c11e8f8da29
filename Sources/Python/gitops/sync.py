"""Brings Argo CD to the newest commit at once. Probes only refresh: in a drill, only the runbook repairs."""

import time

from . import hooks, repositories
from .kube import Conflict, Kube, Object, dig, mappings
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


def inputs(item: Object, project: Project) -> str:
    """A digest of what an Application's hooks are rendered from. Unlike `wanted`, it ignores other apps' folders."""
    sources = dig(item, "spec", "sources") or [dig(item, "spec", "source") or {}]
    versions = []
    for source in sources:
        if own := project.repository(source.get("repoURL")):
            commit = repositories.commit_of(own, str(source.get("targetRevision") or "HEAD"))
            folder = source.get("path") or "."
            paths = [folder, *(dig(source, "helm", "valueFiles") or [])]
            leads_out = "ref" in source or any(path.startswith("/") or ".." in path for path in paths)
            versions.append(commit if leads_out else repositories.version_of(own, commit, folder))
    return digest([sources, versions])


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
                last = refreshed.get(metadata["uid"], {})
                take_step(kube, project, item, last)
                refreshed[metadata["uid"]] = last
            elif item["kind"] == "Application" and is_overdue(item):
                refresh(kube, item)
    return items


def take_step(kube: Kube, project: Project, item: Object, last: Object) -> None:
    """`last` is what is remembered of the item, and is brought up to date."""
    now = wanted(item, project)
    if not last:
        refresh(kube, item)
        last.update(wanted=now, inputs=inputs(item, project), outdated=None, owesSync=False)
    elif last["wanted"] != now:
        # Argo CD would retry the old commit for minutes, and only then look at the new one.
        if not is_syncing(item) or end_sync(kube, item):
            # An Application is Synced even if a hook was edited, or if its sync was ended before a hook.
            rendered_from = inputs(item, project)
            last["owesSync"] |= is_syncing(item) or rendered_from != last["inputs"]
            last.update(wanted=now, inputs=rendered_from, outdated=attempt(item))
        refresh(kube, item)
    elif is_syncing(item) and attempt(item) == last["outdated"]:
        # Argo CD overwrites a request to end if it arrives during a try that then fails.
        end_sync(kube, item)
        refresh(kube, item)
    elif item["kind"] == "Application":
        operation = last_operation(item, last["outdated"])
        if has_run_hooks(item, operation):
            last["owesSync"] = False
        is_idle = not item.get("operation") and operation.get("phase") in (None, "Succeeded")
        is_owed = last["owesSync"] and not hooks.are_held_back(item)
        if needs_sync(item, last["outdated"]) or is_owed and is_idle and is_synced(item):
            start_sync(kube, item)
        wake_for_missed_sync(kube, item, last)


def wake_for_missed_sync(kube: Kube, item: Object, last: Object) -> None:
    """Argo CD can overwrite a request for a sync in its own cache, and then sees it only at the next refresh."""
    if not item.get("operation") or dig(item, "status", "operationState"):
        last.pop("askedAt", None)
    elif abs(time.time() - last.setdefault("askedAt", time.time())) > 5:
        refresh(kube, item)
        last["askedAt"] = time.time()


def is_whole(operation: Object) -> bool:
    """A sync that only heals some objects runs no hook."""
    return bool(operation) and not dig(operation, "operation", "sync", "resources")


def has_run_hooks(item: Object, operation: Object) -> bool:
    """Whether a sync of the current commit has succeeded."""
    key = "revisions" if dig(item, "spec", "sources") else "revision"
    is_current = dig(operation, "syncResult", key) == dig(item, "status", "sync", key)
    return operation.get("phase") == "Succeeded" and is_current and is_whole(operation)


def end_sync(kube: Kube, item: Object) -> bool:
    """Returns False if the Application has changed since it was read, since that sync may no longer be the one."""
    metadata = {"resourceVersion": item["metadata"]["resourceVersion"]}
    try:
        kube.patch(item, {"metadata": metadata, "status": {"operationState": {"phase": "Terminating"}}})
    except Conflict:
        return False
    return True


def is_syncing(item: Object) -> bool:
    return bool(dig(item, "status", "operationState", "phase") == "Running")


def is_overdue(item: Object) -> bool:
    """Whether Argo CD may have missed the request for a refresh, whose value ends with its time."""
    asked = dig(item, "metadata", "annotations", REFRESH["Application"]).rpartition("-")[2]
    return asked.isdigit() and abs(time.time_ns() - int(asked)) > 20e9


def refresh(kube: Kube, item: Object) -> None:
    # After an error or a missed request, only another value wakes the controller.
    key, value = REFRESH[item["kind"]], f"normal-{time.time_ns()}"
    if item["kind"] == "ApplicationSet":
        # Only a cleared status shows its next answer.
        item["status"] = {}
        kube.patch(item, {"status": {"conditions": None}}, "/status")
    kube.patch(item, {"metadata": {"annotations": {key: value}}})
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
            if not is_synced(item) or last.get("owesSync"):
                last["wanted"] = None
            elif dig(item, "status", "operationState", "phase") == "Succeeded":
                # That sync belongs to an earlier save.
                last["outdated"] = attempt(item)
