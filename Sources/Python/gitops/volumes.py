"""Gives each claim a folder, by Kubernetes' rules for provisioners. With three nodes, all have the same folders."""

import json
import shutil
import subprocess
from pathlib import Path

from .kube import Kube, Object, dig, name_of, new, path_of

VOLUMES = Path("/mnt/volumes")
NODES = ["pi1", "pi2", "pi3"]
CLAIM, VOLUME, CLASS = (
    ("v1", "PersistentVolumeClaim"),
    ("v1", "PersistentVolume"),
    ("storage.k8s.io/v1", "StorageClass"),
)
#: Marks a volume whose class has no object. That may still come, or belong to a skipped Application.
LACKS_CLASS = "one-node.recovery-drills/lacks-class"
LONGHORN = "driver.longhorn.io"
#: The classes that Longhorn makes by itself, so that no repository has them.
CLASSES_OF_LONGHORN = ("longhorn", "longhorn-static")
#: Exists once a deployment has shown that production has Longhorn, which makes its own class the default.
LONGHORN_IS_DEFAULT = Path("/etc/gitops/longhorn-is-default")


def origin(claim: Object) -> Object:
    """What a claim is to be filled from."""
    return dict(claim["spec"].get("dataSourceRef") or claim["spec"].get("dataSource") or {})


def original_of(claim: Object) -> str | None:
    """The name of the claim of which this is a clone."""
    is_clone = origin(claim).get("kind") == CLAIM[1]
    return f"{claim['metadata']['namespace']}/{origin(claim)['name']}" if is_clone else None


def findings(claims: list[Object]) -> tuple[list[str], list[str]]:
    """The claims that cannot get a volume, and those that lack their data only in the lab."""
    failing, notes = [], []
    for claim in filter(origin, claims):
        name, original = name_of(claim), original_of(claim)
        if not original:
            notes.append(f"the claim {name} starts empty, since the lab cannot fill it from a {origin(claim)['kind']}")
        elif not claim["spec"].get("volumeName") and original not in map(name_of, claims):
            failing.append(f"the claim {name} waits for its dataSource {original}, as it would in production")
    return failing, notes


def folder_of(volume: Object) -> str:
    return dig(volume, "spec", "local", "path") or dig(volume, "spec", "hostPath", "path") or ""


def awaits(volume: Object, claim: Object) -> bool:
    """Whether Kubernetes is about to bind the two, as when a runbook has freed a retained volume."""
    has, wants = volume["spec"], claim["spec"]
    fits = has.get("storageClassName", "") == wants.get("storageClassName", "") and not wants.get("selector")
    if reference := has.get("claimRef"):
        keys = ["uid"] if reference.get("uid") else ["namespace", "name"]
        return all(reference.get(key) == claim["metadata"][key] for key in keys)
    return (
        fits and has["capacity"] == wants["resources"]["requests"] and {*wants["accessModes"]} <= {*has["accessModes"]}
    )


def is_of_longhorn(claim: Object, of_class: Object | None) -> bool:
    name = claim["spec"].get("storageClassName")
    if name == "local-path" and "f:storageClassName" not in json.dumps(claim["metadata"].get("managedFields")):
        return LONGHORN_IS_DEFAULT.exists()
    return bool(of_class["provisioner"] == LONGHORN) if of_class else name in CLASSES_OF_LONGHORN


def format_like(of_class: Object | None, folder: Path) -> None:
    """Longhorn makes ext4, unless its class names another file system. `initdb` refuses what that leaves."""
    parameters = dig(of_class, "parameters") or {}
    if (parameters.get("fsType") or parameters.get("csi.storage.k8s.io/fstype") or "ext4") == "ext4":
        (folder / "lost+found").mkdir(mode=0o700, exist_ok=True)


def provide(kube: Kube, claim: Object, of_class: Object | None, original: str | None) -> None:
    spec, metadata = claim["spec"], claim["metadata"]
    folder = VOLUMES / f"pvc-{metadata['uid']}"
    folder.mkdir(parents=True, exist_ok=True)
    folder.chmod(0o777)
    if original:
        subprocess.run(["cp", "--archive", f"{original}/.", folder], check=True)
    elif is_of_longhorn(claim, of_class):
        format_like(of_class, folder)
    any_node = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": NODES}]}
    volume = {
        "storageClassName": spec.get("storageClassName", ""),
        "accessModes": spec["accessModes"],
        "capacity": spec["resources"]["requests"],
        "claimRef": {key: metadata[key] for key in ("namespace", "name", "uid")},
        "local": {"path": str(folder)},
        "nodeAffinity": {"required": {"nodeSelectorTerms": [any_node]}},
        "persistentVolumeReclaimPolicy": dig(of_class, "reclaimPolicy") or "Delete",
    }
    # With this annotation, Kubernetes leaves the deletion to the provisioner.
    annotations = {"pv.kubernetes.io/provisioned-by": "one-node.recovery-drills/folders"}
    annotations |= {} if of_class else {LACKS_CLASS: "true"}
    kube.apply(new(*VOLUME, folder.name, metadata={"annotations": annotations}, spec=volume))


def grow(kube: Kube, claim: Object) -> None:
    """A folder has no size, so only the numbers change."""
    wanted, name = claim["spec"]["resources"]["requests"], claim["spec"]["volumeName"]
    if dig(claim, "status", "capacity") not in (None, wanted) and (VOLUMES / name).exists():
        kube.patch(new(*VOLUME, name), {"spec": {"capacity": wanted}})
        kube.patch(claim, {"status": {"capacity": wanted}}, "/status")


def follow_class(kube: Kube, volume: Object, of_class: Object | None) -> None:
    folder, is_released = VOLUMES / volume["metadata"]["name"], dig(volume, "status", "phase") == "Released"
    if of_class and dig(volume, "metadata", "annotations", LACKS_CLASS):
        if of_class["provisioner"] == LONGHORN and folder.exists():
            format_like(of_class, folder)
        spec = {"persistentVolumeReclaimPolicy": of_class["reclaimPolicy"]}
        kube.patch(volume, {"metadata": {"annotations": {LACKS_CLASS: None}}, "spec": spec})
    elif is_released and volume["spec"]["persistentVolumeReclaimPolicy"] == "Delete" and folder.exists():
        shutil.rmtree(folder)
        kube.delete(path_of(volume))


def reconcile(kube: Kube) -> None:
    classes = {item["metadata"]["name"]: item for item in kube.all(*CLASS)}
    claims, volumes = kube.all(*CLAIM), {item["metadata"]["name"]: item for item in kube.all(*VOLUME)}
    folders = {name_of(claim): folder_of(volumes.get(claim["spec"].get("volumeName"), {})) for claim in claims}
    for volume in volumes.values():
        follow_class(kube, volume, classes.get(volume["spec"].get("storageClassName")))
    own = [volume for volume in volumes.values() if Path(folder_of(volume)).parent == VOLUMES]
    for claim in claims:
        original = original_of(claim)
        if claim["spec"].get("volumeName"):
            grow(kube, claim)
        elif not any(awaits(volume, claim) for volume in own) and (not original or folders.get(original)):
            provide(kube, claim, classes.get(claim["spec"].get("storageClassName")), original and folders[original])
