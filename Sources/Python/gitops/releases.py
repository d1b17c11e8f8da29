"""Gives the cluster the images that drillctl has built or was given, as a registry would.

The pods with the old image are replaced once Argo CD has done what it would do in production.
"""

import json
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from . import hooks, images, sync
from .kube import Failure, Kube, Object, dig, mappings, name_of, path_of
from .project import ARGO, LAB, Project, digest, recall, remembered
from .status import Findings, is_of_job, is_pod_of, is_refreshing, is_synced, label, last_operation

#: The kinds whose controller replaces pods when the template changes.
ROLLING = ("Deployment", "StatefulSet", "DaemonSet")
RESTARTED = "kubectl.kubernetes.io/restartedAt"


def covers(pattern: str, name: str) -> bool:
    return pattern in (name, images.repository(name))


def names_in(item: Object) -> set[str]:
    pods = (part for part in mappings(item.get("spec")) if "containers" in part)
    return {images.full_name(one["image"]) for pod in pods for one in pod["containers"] + pod.get("initContainers", [])}


def workloads(kube: Kube) -> list[Object]:
    return [item for kind in ROLLING for item in kube.all("apps/v1", kind)] + kube.all("batch/v1", "CronJob")


def in_use(kube: Kube) -> set[str]:
    return {name for item in workloads(kube) + kube.all("v1", "Pod") for name in names_in(item)}


@dataclass
class Application:
    images: set[str]
    hooks: list[str]
    #: The repositories of the images whose release makes Argo CD sync it.
    followed: set[str]


def read_applications(kube: Kube) -> dict[str, Application]:
    """Only their files show the images of hooks, and those that they are about to get."""
    # PyYAML takes long to import.
    from .reading import fields, skipping

    deployed = {item["metadata"]["name"]: item for item in kube.all(ARGO, "Application")}
    files = {one.name: one.rendered for one in fields.applications(LAB, recall("project"))}
    all_objects = [item for rendered in files.values() for item in rendered.objects]
    found = {}
    for name in sorted(deployed.keys() | files.keys()):
        item, rendered = deployed.get(name) or {"metadata": {"name": name}}, files.get(name)
        names = set(map(images.full_name, dig(item, "status", "summary", "images") or []))
        if rendered:
            names |= set(skipping.images([rendered.objects, rendered.upstream and rendered.values]))
        own_hooks = hooks.of(item, rendered.objects if rendered else [])
        found[name] = Application(names, own_hooks, set(hooks.followed_images(item, all_objects)))
    return found


def id_of(node: str, name: str) -> str | None:
    """The digest of an image's settings, which Docker calls its id."""
    listed = images.ctr(node, "images", "list", f"name=={json.dumps(name)}").splitlines()[1:]
    if not listed:
        return None
    part = json.loads(images.ctr(node, "content", "get", listed[0].split()[2]))
    while "config" not in part:
        own = (one for one in part["manifests"] if dig(one, "platform", "architecture") in (None, images.PROCESSOR))
        part = json.loads(images.ctr(node, "content", "get", next(own)["digest"]))
    return str(part["config"]["digest"])


def kept(purpose: str, name: str) -> str:
    """The name under which the nodes keep an image, whatever becomes of its tags."""
    return f"sandbox.invalid/{purpose}:{digest(name)[:16]}"


def load(image: Object, names: list[str], project: Project) -> None:
    try:
        loaded = images.import_archive(project.nodes, Path(image["archive"]))
    except Failure as error:
        raise Failure(f"the archive of {image['name']} has no image for {images.PLATFORM}: {error}") from None
    own = next(name for name in loaded if project.in_lab(name) == images.full_name(image["nameInArchive"]))
    images.tag(project.nodes, own, kept("own", image["name"]), *(name for name in names if name != own))


def deliver(kube: Kube, project: Project) -> None:
    """Loads the images that have changed, and takes back those that the project no longer has."""
    wanted, node = {image["name"]: image for image in project.images}, project.nodes[0]
    with remembered("own images") as known, remembered("replaced") as replaced:
        replaced.clear()
        changed = [name for name in wanted | known if dig(wanted, name, "version") != dig(known, name, "version")]
        applications, present = (read_applications(kube), in_use(kube)) if changed else ({}, set())
        for pattern in changed:
            used = sorted(name for name in present if covers(pattern, name))
            coming = {name for one in applications.values() for name in one.images if covers(pattern, name)}
            names = sorted({*used, *coming, *(dig(known, pattern, "names") or [])})
            before = id_of(node, used[0]) if used else None
            if before and pattern not in known:
                images.tag(project.nodes, used[0], kept("earlier", pattern))
            if pattern in wanted:
                load(wanted[pattern], names, project)
                known[pattern] = {"version": wanted[pattern]["version"], "names": names}
            elif known.pop(pattern) and names and id_of(node, kept("earlier", pattern)):
                images.tag(project.nodes, kept("earlier", pattern), kept("own", pattern), *names)
            after = id_of(node, kept("own", pattern))
            if before != after:
                replaced[pattern] = {"before": before, "after": after} | begin_release(kube, names, applications)


def begin_release(kube: Kube, names: list[str], applications: dict[str, Application]) -> Object:
    """Notes the syncs that are owed, and the pods that must go, each with its workload's template as it is now."""
    users = {name: one for name, one in applications.items() if not one.images.isdisjoint(names)}
    updated = [name for name, one in users.items() if not one.followed.isdisjoint(map(images.repository, names))]
    with remembered("refreshed") as refreshed:
        for item in kube.all(ARGO, "Application"):
            if item["metadata"]["name"] in updated and item["metadata"]["uid"] in refreshed:
                refreshed[item["metadata"]["uid"]]["owesSync"] = True
    owners = workloads(kube)
    with remembered("outdated pods") as outdated:
        for pod in filter(lambda pod: is_lasting(pod) and {*names} & names_in(pod), kube.all("v1", "Pod")):
            outdated[pod["metadata"]["uid"]] = digest(dig(owner_of(pod, owners), "spec", "template"))
    held_back = {name: one.hooks for name, one in users.items() if one.hooks and name not in updated}
    return {"names": names, "applications": list(users), "hooks": held_back}


def is_lasting(pod: Object) -> bool:
    """Whether it goes on running unless somebody replaces it."""
    has_ended = pod["metadata"].get("deletionTimestamp") or pod["status"].get("phase") in ("Succeeded", "Failed")
    return not is_of_job(pod) and not has_ended


def owner_of(pod: Object, owners: list[Object]) -> Object | None:
    return next((item for item in owners if is_pod_of({"kind": item["kind"], **item["metadata"]}, pod)), None)


def name_new_tags(kube: Kube, project: Project, pods: list[Object]) -> list[str]:
    """Gives an own image each further tag that the cluster asks for, and returns these names."""
    added = []
    with remembered("own images") as known:
        asked = {name for item in pods + kube.all("batch/v1", "CronJob") for name in names_in(item)}
        for pattern, image in known.items():
            if new := sorted(name for name in asked if covers(pattern, name) and name not in image["names"]):
                images.tag(project.nodes, kept("own", pattern), *new)
                image["names"] += new
                added += new
    # An edit has the kubelet try again at once. A deleted pod would count against its Job.
    for pod in (pod for pod in pods if not names_in(pod).isdisjoint(added)):
        kube.patch(pod, {"metadata": {"annotations": {"sandbox.invalid/image": str(time.time_ns())}}})
    return added


def replace_pods(kube: Kube, pods: list[Object], findings: Findings) -> None:
    with remembered("outdated pods") as outdated:
        left = {pod["metadata"]["uid"]: pod for pod in pods if pod["metadata"]["uid"] in outdated and is_lasting(pod)}
        for uid in outdated.keys() - left.keys():
            del outdated[uid]
        owners = workloads(kube) if left else []
        for uid, pod in left.items():
            owner = owner_of(pod, owners)
            if not pod["metadata"].get("ownerReferences"):
                findings.failing.append(f"the pod {name_of(pod)} has no controller, so nothing gives it the new image")
                continue
            if not owner or dig(owner, "spec", "updateStrategy", "type") == "OnDelete":
                kube.delete(path_of(pod))
            elif digest(owner["spec"]["template"]) == outdated[uid]:
                change = {"metadata": {"annotations": {RESTARTED: time.strftime("%FT%TZ", time.gmtime())}}}
                kube.patch(owner, {"spec": {"template": change}})
                owners = workloads(kube)
            findings.waiting.append(f"the pod {name_of(pod)} still has the old image")


def awaits_sync(item: Object) -> bool:
    """Whether a hook may still run before the new pods do. Any Application may be the root of one with hooks."""
    is_owed = dig(recall("refreshed"), item["metadata"]["uid"], "owesSync") and not hooks.are_held_back(item)
    return is_refreshing(item) or item["kind"] == "Application" and (bool(is_owed) or not is_synced(item))


def advance(kube: Kube, project: Project, items: list[Object], pods: list[Object], findings: Findings) -> None:
    """Takes the next step of a release."""
    if not recall("own images") and not recall("outdated pods"):
        return
    findings.waiting += [f"the pods with {name} are starting" for name in name_new_tags(kube, project, pods)]
    awaited = [one for one in items if not project.skips(one) and awaits_sync(one)]
    if not awaited:
        replace_pods(kube, pods, findings)
    elif recall("outdated pods"):
        findings.waiting.append(f"{awaited[0]['metadata']['name']}: Argo CD has not synced it yet")


def users(kube: Kube, replacement: Object, names: set[str]) -> Iterator[str]:
    owners = workloads(kube)
    found = [item for item in owners if names & names_in(item)]
    pods = [pod for pod in kube.all("v1", "Pod") if names & names_in(pod) and is_lasting(pod)]
    for item in found + [pod for pod in pods if not owner_of(pod, owners)]:
        yield label({"kind": item["kind"], "name": name_of(item)})
    # A hook may be gone by now.
    yield from (f"Application {name}" for name in replacement["applications"])


def hooks_left_out(kube: Kube, project: Project) -> dict[str, list[str]]:
    """For each Application that the last release has not had synced, its hooks."""
    held_back = {name: own for one in recall("replaced").values() for name, own in one.get("hooks", {}).items()}
    found = {}
    for item in kube.all(ARGO, "Application") if held_back else ():
        name, last = item["metadata"]["name"], recall("refreshed").get(item["metadata"]["uid"], {})
        has_synced = sync.is_whole(last_operation(item, last.get("outdated")))
        if name in held_back and not has_synced and not project.skips(item):
            found[name] = held_back[name]
    return found


def report(kube: Kube, project: Project) -> Object:
    """What the last deployment has replaced and left out, and the names of all images that the cluster uses."""
    replaced = []
    for pattern, one in recall("replaced").items():
        names = {*one["names"], *(dig(recall("own images"), pattern, "names") or [])}
        replaced.append(one | {"name": pattern, "users": list(users(kube, one, names))})
    return {"replaced": replaced, "inUse": sorted(in_use(kube)), "hooksLeftOut": hooks_left_out(kube, project)}
