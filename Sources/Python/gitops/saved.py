"""Carries what the operator's side knows of a deployment through a checkpoint, which has only the machines."""

from pathlib import Path

from .kube import Kube, Object, dig
from .project import STATE, recall, remembered, run

ARCHIVE = "/var/cache/gitops.tar"


def running_containers(pods: list[Object]) -> list[str]:
    states = (state for pod in pods for state in dig(pod, "status", "containerStatuses") or [])
    return [state["containerID"] for state in states if dig(state, "state", "running")]


def in_home(script: str) -> None:
    run("bash", "-euo", "pipefail", "-c", script, cwd=Path.home(), input="")


def save(kube: Kube) -> None:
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
