"""What may have made a section fail, where the section's own output cannot show it."""

import re
import time
from collections.abc import Iterator
from datetime import datetime

from .kube import Kube, Object, dig
from .project import ARGO, LAB, Project
from .status import label


def of_failure(kube: Kube, project: Project, error: str, seconds: float) -> Iterator[str]:
    missing = re.search(r'applications?\.argoproj\.io "([^"]+)" not found', error)
    unnamed = [root for root in project.roots if (LAB / root).is_dir() and root not in project.root_names]
    if missing and unnamed:
        yield (
            f"The root Application is called {project.name_of(unnamed[0])} in the lab. If it is {missing[1]} in "
            f"production, write `{{{missing[1]}: {unnamed[0]}}}` in place of `{unnamed[0]}` in `gitops.roots`."
        )
    since = time.time() - seconds
    if reset := [one for item in kube.all(ARGO, "Application") for one in set_back(item, since)]:
        yield (
            f"While the section ran, Argo CD set {' and '.join(reset)} back to what Git has. That undoes a pause or a "
            "scaling. To pause an Application, remove all of `automated`, first from its root: `selfHeal: false` is "
            "not enough."
        )


def set_back(item: Object, since: float) -> list[str]:
    """What an Application's last sync has changed, if it began by itself after a time, and brought no new commit."""
    state = dig(item, "status", "operationState")
    if not dig(state, "operation", "initiatedBy", "automated"):
        return []
    # Argo CD's times have whole seconds.
    if datetime.fromisoformat(state["startedAt"]).timestamp() < int(since):
        return []
    result, history = state.get("syncResult", {}), dig(item, "status", "history") or []
    earlier = [one for one in history if one.get("deployStartedAt") != state["startedAt"]][-1:]
    if any((one.get(key) or None) != (result.get(key) or None) for one in earlier for key in ("revision", "revisions")):
        return []
    changed = (one for one in result.get("resources", []) if re.search(r" configured|applied", one.get("message", "")))
    return list(map(label, changed))
