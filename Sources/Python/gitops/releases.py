"""Gives the cluster the images that drillctl has built or was given, as a registry and an image updater would.

A new image first has its Applications synced, so that their hooks run. Then the pods with the old one are replaced.
"""

import json
import time
from collections.abc import Iterator
from pathlib import Path

from . import images
from .kube import Failure, Kube, Object, dig, mappings, name_of, path_of
from .project import ARGO, LAB, Project, digest, recall, remembered
from .status import Findings, is_of_job, is_pod_of, label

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


def of_applications(kube: Kube) -> dict[str, set[str]]:
    """The images of each Application. Only its files show those of hooks, and those that it is about to get."""
    # PyYAML takes long to import.
    from .reading import fields, skipping

    found = {
        item["metadata"]["name"]: set(map(images.full_name, dig(item, "status", "summary", "images") or []))
        for item in kube.all(ARGO, "Application")
    }
    for one in fields.applications(LAB, recall("project")):
        named = skipping.images([one.rendered.objects, one.rendered.upstream and one.rendered.values])
        found[one.name] = found.get(one.name, set()) | set(named)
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
        applications, present = (of_applications(kube), in_use(kube)) if changed else ({}, set())
        for pattern in changed:
            used = sorted(name for name in present if covers(pattern, name))
            coming = {name for names in applications.values() for name in names if covers(pattern, name)}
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
                users = [name for name, own in applications.items() if not own.isdisjoint(names)]
                replaced[pattern] = {"before": before, "after": after, "names": names, "applications": users}
                begin_release(kube, set(names), users)


def begin_release(kube: Kube, names: set[str], applications: list[str]) -> None:
    """Notes the syncs that are owed, and the pods that must go, each with its workload's template as it is now."""
    with remembered("refreshed") as refreshed:
        for item in kube.all(ARGO, "Application"):
            if item["metadata"]["name"] in applications and item["metadata"]["uid"] in refreshed:
                refreshed[item["metadata"]["uid"]]["owesSync"] = True
    owners = workloads(kube)
    with remembered("outdated pods") as outdated:
        for pod in filter(lambda pod: is_lasting(pod) and names & names_in(pod), kube.all("v1", "Pod")):
            outdated[pod["metadata"]["uid"]] = digest(dig(owner_of(pod, owners), "spec", "template"))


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


def advance(kube: Kube, project: Project, items: list[Object], pods: list[Object], findings: Findings) -> None:
    """Takes the next step of a release."""
    if not recall("own images") and not recall("outdated pods"):
        return
    findings.waiting += [f"the pods with {name} are starting" for name in name_new_tags(kube, project, pods)]
    refreshed = recall("refreshed")
    awaited = [one for one in items if dig(refreshed, one["metadata"]["uid"], "owesSync") and not project.skips(one)]
    if not awaited:
        replace_pods(kube, pods, findings)
    elif recall("outdated pods"):
        findings.waiting.append(f"{awaited[0]['metadata']['name']}: its sync with the new image has not ended")


def users(kube: Kube, replacement: Object, names: set[str]) -> Iterator[str]:
    owners = workloads(kube)
    found = [item for item in owners if names & names_in(item)]
    pods = [pod for pod in kube.all("v1", "Pod") if names & names_in(pod) and is_lasting(pod)]
    for item in found + [pod for pod in pods if not owner_of(pod, owners)]:
        yield label({"kind": item["kind"], "name": name_of(item)})
    # A hook may be gone by now.
    yield from (f"Application {name}" for name in replacement["applications"])


def report(kube: Kube) -> Object:
    """What the last deployment has replaced, and the names of all images that the cluster uses."""
    replaced = []
    for pattern, one in recall("replaced").items():
        names = {*one["names"], *(dig(recall("own images"), pattern, "names") or [])}
        replaced.append(one | {"name": pattern, "users": list(users(kube, one, names))})
    return {"replaced": replaced, "inUse": sorted(in_use(kube))}
