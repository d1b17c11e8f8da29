"""Stands in for k3s's local-path provisioner and ServiceLB, which neither Debian nor conda-forge has.

It runs on pi1. With three nodes, all have the same folder of volumes. After any error it ends, and systemd
starts it again.
"""

import os
import shutil
import subprocess
import threading
import traceback
from collections.abc import Callable
from pathlib import Path

from .kube import NODE, Kube, Object, dig, new, path_of

VOLUMES = Path("/mnt/volumes")
NODES = ["pi1", "pi2", "pi3"]
NODE_PORTS = {22, 80, 443, 6443, 8200, 10250, 18080}


def grow(claim: Object) -> None:
    """A folder has no size, so only the numbers change."""
    wanted, name = claim["spec"]["resources"]["requests"], claim["spec"]["volumeName"]
    if dig(claim, "status", "capacity") not in (None, wanted) and (VOLUMES / name).exists():
        Kube().patch(new("v1", "PersistentVolume", name), {"spec": {"capacity": wanted}})
        Kube().patch(claim, {"status": {"capacity": wanted}}, "/status")


def provide_volume(claim: Object) -> None:
    spec, metadata = claim["spec"], claim["metadata"]
    if spec.get("volumeName"):
        return grow(claim)
    folder = VOLUMES / f"pvc-{metadata['uid']}"
    folder.mkdir(parents=True, exist_ok=True)
    folder.chmod(0o777)
    any_node = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": NODES}]}
    volume = {
        "storageClassName": spec.get("storageClassName", ""),
        "accessModes": spec["accessModes"],
        "capacity": spec["resources"]["requests"],
        "claimRef": {key: metadata[key] for key in ("namespace", "name", "uid")},
        "local": {"path": str(folder)},
        "nodeAffinity": {"required": {"nodeSelectorTerms": [any_node]}},
        "persistentVolumeReclaimPolicy": "Delete",
    }
    # With this annotation, Kubernetes leaves the deletion to the provisioner.
    annotations = {"pv.kubernetes.io/provisioned-by": "one-node.recovery-drills/folders"}
    Kube().apply(new("v1", "PersistentVolume", folder.name, metadata={"annotations": annotations}, spec=volume))


def remove_volume(volume: Object) -> None:
    folder = VOLUMES / volume["metadata"]["name"]
    is_released = dig(volume, "status", "phase") == "Released"
    if is_released and volume["spec"]["persistentVolumeReclaimPolicy"] == "Delete" and folder.exists():
        shutil.rmtree(folder)
        Kube().delete(path_of(volume))


def address_of(service: Object) -> str | None:
    return next((one.get("ip") for one in dig(service, "status", "loadBalancer", "ingress") or []), None)


def free_address(service: Object, services: list[Object]) -> str:
    """The node's own address, or a further one if a port of the Service is taken there."""
    taken = {(address_of(other), port["port"]) for other in services for port in other["spec"].get("ports", [])}
    taken |= {(NODE, port) for port in NODE_PORTS}
    addresses = [NODE] + [f"10.77.0.{number}" for number in range(100, 200)]
    return next(ip for ip in addresses if all((ip, port["port"]) not in taken for port in service["spec"]["ports"]))


def provide_address(service: Object) -> None:
    if service["spec"].get("type") != "LoadBalancer":
        return
    kube = Kube()
    others = [other for other in kube.all("v1", "Service") if path_of(other) != path_of(service)]
    address = address_of(service) or free_address(service, others)
    if address != NODE:
        subprocess.run(["ip", "address", "replace", f"{address}/32", "dev", "lo"], check=True)
    kube.patch(service, {"status": {"loadBalancer": {"ingress": [{"ip": address}]}}}, "/status")


def serve(kind: str, handle: Callable[[Object], None]) -> None:
    try:
        while True:
            for item in Kube(timeout=None).watch(kind):
                handle(item)
    except Exception:
        traceback.print_exc()
        os._exit(1)


if __name__ == "__main__":
    threading.Thread(target=serve, args=("PersistentVolumeClaim", provide_volume)).start()
    threading.Thread(target=serve, args=("PersistentVolume", remove_volume)).start()
    serve("Service", provide_address)
