"""Reads the nodes, workloads and claims of a Kubernetes cluster, wherever a kubeconfig is at hand."""

import json
import os
import shutil

from place import KUBERNETES, Json, Place

KINDS = "nodes,deployments,statefulsets,daemonsets,cronjobs,persistentvolumes,persistentvolumeclaims"


def find_kubectl() -> list[str]:
    own = os.environ.get("KUBECONFIG", "~/.kube/config").split(":")[0]
    for config in map(os.path.expanduser, (own, "/etc/rancher/k3s/k3s.yaml", "/etc/kubernetes/admin.conf")):
        for program in (["kubectl"], ["k3s", "kubectl"]):
            if os.path.exists(config) and shutil.which(program[0]):
                return [*program, f"--kubeconfig={config}", "--request-timeout=20s"]
    return []


def whereabouts(volume: Json) -> dict[str, str]:
    """What a machine needs to find a volume's files."""
    spec = volume["spec"]
    terms = spec.get("nodeAffinity", {}).get("required", {}).get("nodeSelectorTerms", [])
    nodes = [node for term in terms for one in term.get("matchExpressions", []) for node in one.get("values", [])]
    path = (spec.get("local") or spec.get("hostPath") or {}).get("path", "")
    return {"volume": volume["metadata"]["name"], "path": path, "node": nodes[0] if nodes else ""}


def read(place: Place) -> None:
    if not (kubectl := find_kubectl()):
        return
    objects = json.loads(place.ask(*kubectl, "get", KINDS, "--all-namespaces", "--output=json"))["items"]
    volumes = {one["metadata"]["name"]: whereabouts(one) for one in objects if one["kind"] == "PersistentVolume"}
    for one in objects:
        kind, meta, spec, status = one["kind"], one["metadata"], one["spec"], one.get("status", {})
        name = f"{meta.get('namespace')}/{meta['name']}"
        if kind == "Node":
            place.add("node", meta["name"], [None if spec.get("unschedulable") else "takes new pods"], place=KUBERNETES)
        elif kind == "PersistentVolumeClaim":
            volume = volumes.get(spec.get("volumeName"), {}) if status.get("phase") == "Bound" else {}
            place.add("claim", name, ["has a volume" if volume else None], place=KUBERNETES, about=volume)
        elif kind == "CronJob":
            place.add("cron job", name, [None if spec.get("suspend") else "runs"], place=KUBERNETES)
        elif kind != "PersistentVolume":
            states = ["has a ready pod" if status.get("readyReplicas") or status.get("numberReady") else None]
            facts = {"replicas": str(spec["replicas"])} if "replicas" in spec else {}
            place.add("workload", name, states, place=KUBERNETES, facts=facts, about={"kind": kind})
