"""Knows which hooks a release leaves out. Argo CD syncs only if an object differs, and a new image changes none."""

from collections.abc import Iterator
from fnmatch import fnmatchcase

from . import images
from .kube import Object, dig, mappings
from .project import recall
from .status import label

KINDS_WITH_PODS = ("Job", "Pod", "Workflow")
OF_A_SYNC = {"PreSync", "Sync", "PostSync", "pre-install", "pre-upgrade", "post-install", "post-upgrade"}


def is_hook(item: Object) -> bool:
    annotations = dig(item, "metadata", "annotations")
    phases = dig(annotations, "argocd.argoproj.io/hook") or dig(annotations, "helm.sh/hook") or ""
    return not OF_A_SYNC.isdisjoint(str(phases).replace(",", " ").split())


def of(application: Object, objects: list[Object]) -> list[str]:
    """Those that run a program. If its files show none, a downloaded chart may have had some in the last sync."""
    named = [
        {"kind": one["kind"], "name": one["metadata"].get("name") or one["metadata"]["generateName"]}
        for one in filter(is_hook, objects)
    ]
    results = dig(application, "status", "operationState", "syncResult", "resources") or []
    found = named or [one for one in results if one.get("hookType")]
    return sorted({label(one) for one in found if one["kind"] in KINDS_WITH_PODS})


def followed_images(application: Object, objects: list[Object]) -> Iterator[str]:
    """The repositories for which Argo CD Image Updater edits an Application, so that it is synced."""
    listed = dig(application, "metadata", "annotations", "argocd-image-updater.argoproj.io/image-list") or ""
    names = [entry.strip().split("=", 1)[-1] for entry in listed.split(",") if entry.strip()]
    for updater in (one for one in objects if one.get("kind") == "ImageUpdater"):
        for reference in dig(updater, "spec", "applicationRefs") or []:
            if fnmatchcase(application["metadata"]["name"], str(dig(reference, "namePattern"))):
                names += [part["imageName"] for part in mappings(reference) if "imageName" in part]
    return (images.repository(images.full_name(name)) for name in names)


def are_held_back(application: Object) -> bool:
    """Whether the lab must not sync it by itself, since its hooks would then help the last release."""
    return any(dig(application, "metadata", "name") in one.get("hooks", {}) for one in recall("replaced").values())
