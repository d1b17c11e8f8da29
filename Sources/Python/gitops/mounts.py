"""Which stored files each container sees. Data is known by the path at which a node stores it."""

import re
import shlex
from collections.abc import Iterator
from pathlib import PurePosixPath

from . import references, volumes
from .kube import Kube, Object, dig, name_of
from .project import digest, run

#: A container's mounts: for each path inside it, the stored path, or None for a volume that keeps nothing.
Mounts = dict[str, str | None]
MOST_FILES = 20000


def is_within(path: str, folder: str) -> bool:
    return f"{path}/".startswith(f"{folder.rstrip('/')}/")


def moved(path: str, old: str, new: str) -> str:
    return str(PurePosixPath(new) / PurePosixPath(path).relative_to(old))


def claims(kube: Kube) -> dict[str, str]:
    """The folder of each claim that outlasts its pod."""
    folders = {one["metadata"]["name"]: volumes.folder_of(one) for one in kube.all(*volumes.VOLUME)}
    return {
        name_of(claim): folder
        for claim in kube.all(*volumes.CLAIM)
        if (folder := folders.get(claim["spec"].get("volumeName")))
        and not claim["metadata"].get("deletionTimestamp")
        and not any(owner["kind"] == "Pod" for owner in claim["metadata"].get("ownerReferences", []))
    }


def workload(pod: Object) -> str | None:
    """A name that the pod's successor has too; None for a pod that is meant to end."""
    metadata = pod["metadata"]
    owner = next(iter(metadata.get("ownerReferences", [])), {"kind": "Pod"})
    if metadata.get("deletionTimestamp") or pod["status"].get("phase") != "Running" or owner["kind"] == "Job":
        return None
    if owner["kind"] == "ReplicaSet":
        return f"Deployment {metadata['namespace']}/{owner['name'].rpartition('-')[0]}"
    if owner["kind"] == "DaemonSet":
        return f"DaemonSet {metadata['namespace']}/{owner['name']} on {pod['spec']['nodeName']}"
    return f"pod {name_of(pod)}"


def containers(pods: list[Object]) -> Iterator[tuple[str, Object, Object]]:
    """The name, the pod and the spec of each container that keeps running."""
    for pod in pods:
        if name := workload(pod):
            sidecars = [one for one in pod["spec"].get("initContainers", []) if one.get("restartPolicy") == "Always"]
            for container in pod["spec"]["containers"] + sidecars:
                yield f"container {container['name']} of {name}", pod, container


def mounts_of(pod: Object, container: Object, folders: dict[str, str]) -> Mounts:
    sources = {one["name"]: one for one in pod["spec"].get("volumes", [])}
    variables = {one["name"]: one["value"] for one in container.get("env", []) if "value" in one}
    found: Mounts = {}
    for mount in container.get("volumeMounts", []):
        claim = dig(sources, mount["name"], "persistentVolumeClaim", "claimName")
        folder = folders.get(f"{pod['metadata']['namespace']}/{claim}") if claim else None
        of_node = dig(sources, mount["name"], "hostPath", "path") or "/"
        if not mount.get("readOnly") and not re.match(r"/($|(proc|sys|dev|run|var/run|var/log)\b)", of_node):
            folder = of_node
        expanded = re.sub(r"\$\((\w+)\)", lambda name: variables.get(name[1], name[0]), mount.get("subPathExpr", ""))
        inside = str(PurePosixPath("/", mount["mountPath"]))
        found[inside] = str(PurePosixPath(folder, mount.get("subPath") or expanded)) if folder else None
    return found


def own_settings(container: Object) -> list[object]:
    return [container.get(key) for key in ("image", "command", "args", "env", "workingDir")]


def read(kube: Kube, pods: list[Object]) -> Object:
    """What a later state is compared with."""
    folders = claims(kube)
    views = {
        name: {
            "namespace": pod["metadata"]["namespace"],
            "node": pod["spec"]["nodeName"],
            "mounts": mounts_of(pod, container, folders),
            "settings": digest(own_settings(container)),
        }
        for name, pod, container in containers(pods)
    }
    return {"claims": folders, "views": views}


def stored_files(node: str, folders: list[str]) -> list[str]:
    script = f"sudo find {shlex.join(folders)} -xdev -type f -print0 2>/dev/null | head -zn {MOST_FILES}"
    return sorted({*run("ssh", node, script, errors="replace").split("\0")} - {""})


def places(file: str, mounts: Mounts) -> dict[str, str]:
    """The paths at which a container sees a stored file, each with its mount. A deeper mount covers a file."""
    found = {moved(file, stored, at): at for at, stored in mounts.items() if stored and is_within(file, stored)}
    return {
        path: at for path, at in found.items() if at == max((one for one in mounts if is_within(path, one)), key=len)
    }


def names(settings: str, folder: str) -> bool:
    return bool(re.search(rf"(?<![\w.]){re.escape(folder)}(?![\w.-])", settings))


def moves(file: str, old: Mounts, new: Mounts) -> set[tuple[str, str]]:
    """The old and the new path inside the container of the folder with which a file has moved, if it has."""
    was, now = places(file, old), places(file, new)
    if was.keys() & now.keys():
        return set()
    found = set()
    for before, after in ((before, after) for before in was.values() for after in now.values()):
        shared = max(str(old[before]), str(new[after]), key=len)
        found.add((moved(shared, str(old[before]), before), moved(shared, str(new[after]), after)))
    return found


def described(files: list[str], folders: dict[str, str]) -> str:
    claim = next((name for name, folder in folders.items() if is_within(files[0], folder)), None)
    first = f"{PurePosixPath(files[0]).relative_to(folders[claim])} in the claim {claim}" if claim else files[0]
    more = len(files) - 1
    return first + (f", and {more} more {'files' if more > 1 else 'file'}" if more else "")


def lost_claims(before: Object, now: Object) -> dict[str, str]:
    """A claim may get another name, if its volume stays."""
    kept = [*now["claims"].values(), *(one for view in now["views"].values() for one in view["mounts"].values())]
    return {
        name: f"data is gone: the claim {name} {'has a new volume' if name in now['claims'] else 'was deleted'}"
        for name, folder in before["claims"].items()
        if folder not in kept
    }


def hidden(kube: Kube, before: Object, now: Object, pods: list[Object]) -> dict[str, str]:
    """The containers that no longer see files which are still stored, or see them where they do not look."""
    gone = [before["claims"][name] for name in lost_claims(before, now)]
    found = {}
    for name, view in before["views"].items():
        old = view["mounts"]
        heirs = [now["views"][name]] if name in now["views"] else successors(view["namespace"], before, now)
        folders = [one for one in old.values() if one and not any(is_within(one, folder) for folder in gone)]
        if not folders or not heirs or any(heir["mounts"] == old for heir in heirs):
            continue
        files = [file for file in stored_files(view["node"], folders) if places(file, old)]
        if unseen := [file for file in files if not any(places(file, heir["mounts"]) for heir in heirs)]:
            found[name] = f"data is hidden: {name} no longer sees {described(unseen, before['claims'])}"
        elif name in now["views"] and (move := unfollowed_move(kube, name, files, view, heirs[0], pods)):
            found[name] = f"data is hidden: {name} has {move[0]} at {move[1]} now, but no setting of it names that path"
    return found


def successors(namespace: str, before: Object, now: Object) -> list[Object]:
    """Who may have taken over from a container that is gone. Without a new one it was removed, and not renamed."""
    near = {name: view for name, view in now["views"].items() if view["namespace"] == namespace}
    return list(near.values()) if near.keys() - before["views"].keys() else []


def unfollowed_move(
    kube: Kube, name: str, files: list[str], old: Object, new: Object, pods: list[Object]
) -> tuple[str, str] | None:
    # Files that have arrived at the place of an old mount were moved there to be found.
    found = sorted({one for file in files for one in moves(file, old["mounts"], new["mounts"])})
    if not (found := [(before, after) for before, after in found if after not in old["mounts"]]):
        return None
    pod, container = next((pod, container) for one, pod, container in containers(pods) if one == name)
    text = "\n".join([str(own_settings(container)), *references.values(kube, new["namespace"], pod["spec"])])
    # A new image or command may have the new path built in.
    has_changed = old["settings"] != new["settings"]
    unknown = (one for one in found if not names(text, one[1]) and (names(text, one[0]) or not has_changed))
    return next(unknown, None)
