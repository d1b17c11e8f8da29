"""Carries what the operator's side knows of a deployment through a checkpoint, which has only the machines."""

from pathlib import Path

from .kube import Kube, Object, dig
from .project import ARGO, LAB, STATE, Project, recall, remembered, run

ARCHIVE = "/var/cache/gitops.tar"


def running_containers(pods: list[Object]) -> list[str]:
    states = (state for pod in pods for state in dig(pod, "status", "containerStatuses") or [])
    return [state["containerID"] for state in states if dig(state, "state", "running")]


def in_home(script: str) -> None:
    run("bash", "-euo", "pipefail", "-c", script, cwd=Path.home(), input="")


def date_syncs_back(kube: Kube, project: Project) -> None:
    """Has each last sync from the project's repository be one commit old, as it is after an edit of the runbook.

    Argo CD then undoes a change by hand also without `selfHeal`, and a section must be ready for that.
    """
    own = [recall("pushed")[one.remote.path] for one in project.repositories if one.folder == LAB]
    earlier = {one["commit"]: one["first"] for one in own}
    for item in kube.all(ARGO, "Application"):
        if result := dig(item, "status", "operationState", "syncResult"):
            older = {"revision": earlier.get(result["revision"], result["revision"])}
            older["revisions"] = [earlier.get(one, one) for one in result.get("revisions", [])] or None
            kube.patch(item, {"status": {"operationState": {"syncResult": older}}})


def save(kube: Kube, project: Project) -> None:
    date_syncs_back(kube, project)
    with remembered("saved") as saved:
        saved["containers"] = running_containers(kube.all("v1", "Pod"))
    # Argo CD's status is from before the boot until it has refreshed each Application.
    with remembered("refreshed") as refreshed:
        for last in refreshed.values():
            last["wanted"] = None
    state = STATE.relative_to(Path.home())
    in_home(f"tar -c --ignore-failed-read {state} .pgpass | ssh pi1 sudo install -m 600 /dev/stdin {ARCHIVE}")


def fetch() -> None:
    """Takes that over in a new sandbox, if its machines have it."""
    if not STATE.exists():
        fetch = f"ssh pi1 '[ ! -e {ARCHIVE} ] || sudo cat {ARCHIVE}' >/tmp/saved"
        in_home(f"{fetch}; [ ! -s /tmp/saved ] || tar -xf /tmp/saved")


def has_old_status(pods: list[Object]) -> bool:
    """Whether the API still says that a container runs which ended when the lab was saved."""
    return not set(recall("saved").get("containers", [])).isdisjoint(running_containers(pods))
