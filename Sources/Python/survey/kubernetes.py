"""Reads the nodes, workloads, claims and Applications of a Kubernetes cluster, wherever a kubeconfig is at hand."""

import json
import os
import re
import shutil

from place import KUBERNETES, Json, Place, Unreadable

KINDS = "nodes,deployments,statefulsets,daemonsets,cronjobs,persistentvolumes,persistentvolumeclaims,secrets,configmaps"
# Their programs make these again by themselves.
GENERATED = re.compile(r"(kube-(system|public|node-lease)/.*|.*/(kube-root-ca\.crt|sh\.helm\.release\..*))")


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


def add_application(place: Place, name: str, spec: Json) -> None:
    automated = spec.get("syncPolicy", {}).get("automated")
    states = []
    if automated is not None and automated.get("enabled") is not False:
        states = [
            "syncs automatically",
            automated.get("prune") and "prunes",
            automated.get("selfHeal") and "heals itself",
        ]
    sources = spec.get("sources") or [spec.get("source", {})]
    facts = {"revision": ", ".join(source.get("targetRevision") or "HEAD" for source in sources)}
    place.add("application", name, states, place=KUBERNETES, facts=facts, isExtra=True)


def read(place: Place) -> None:
    if not (kubectl := find_kubectl()):
        return
    everywhere = ["--all-namespaces", "--output=json"]
    try:
        listed = place.ask(*kubectl, "get", f"{KINDS},applications.argoproj.io", *everywhere)
    except Unreadable as error:
        if "resource type" not in str(error):
            raise
        listed = place.ask(*kubectl, "get", KINDS, *everywhere)
    objects = json.loads(listed)["items"]
    place.add("server", "Kubernetes", place=KUBERNETES, isExtra=True)
    volumes = {one["metadata"]["name"]: whereabouts(one) for one in objects if one["kind"] == "PersistentVolume"}
    for one in objects:
        kind, meta, spec, status = one["kind"], one["metadata"], one.get("spec", {}), one.get("status", {})
        name = f"{meta.get('namespace')}/{meta['name']}"
        if kind == "Node":
            place.add("node", meta["name"], [None if spec.get("unschedulable") else "takes new pods"], place=KUBERNETES)
        elif kind == "PersistentVolumeClaim":
            volume = volumes.get(spec.get("volumeName"), {}) if status.get("phase") == "Bound" else {}
            place.add("claim", name, ["has a volume" if volume else None], place=KUBERNETES, about=volume)
        elif kind == "CronJob":
            place.add("cron job", name, [None if spec.get("suspend") else "runs"], place=KUBERNETES)
        elif kind == "Application":
            add_application(place, name, spec)
        elif kind in ("Secret", "ConfigMap"):
            # Only the keys are compared: a recovery may well lease a new password.
            if not meta.get("ownerReferences") and not GENERATED.fullmatch(name):
                keys = [f"has key {key}" for key in one.get("data") or {}]
                place.add("secret" if kind == "Secret" else "config map", name, keys, place=KUBERNETES, isExtra=True)
        elif kind != "PersistentVolume":
            # k3s names a load balancer after the UID of its Service.
            name = re.sub(r"(/svclb-.*)-[0-9a-f]{8}$", r"\1", name)
            states = ["has a ready pod" if status.get("readyReplicas") or status.get("numberReady") else None]
            facts = {"replicas": str(spec["replicas"])} if "replicas" in spec else {}
            place.add("workload", name, states, place=KUBERNETES, facts=facts, about={"kind": kind})
