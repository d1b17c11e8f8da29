"""cluster_objects.py PLACE: prints those fields of a cluster's objects that matter more in production than in a lab.

PLACE is `built-in` if stand-ins take the place of k3s and Longhorn. ClusterObjects.swift describes the output.
"""

import json
import re
import subprocess
import sys
from collections import defaultdict
from collections.abc import Iterator
from typing import Any

import workloads
from cluster_api import find_kubectl
from workloads import Json, name_of

OF_TRAEFIK = ("IngressRoute", "IngressRouteTCP", "Middleware", "TraefikService", "ServersTransport")
URLS = {
    **{kind: url for kind, url in workloads.URLS.items() if not kind.startswith("Vault")},
    "Service": "/api/v1/services",
    "CronJob": "/apis/batch/v1/cronjobs",
    "Job": "/apis/batch/v1/jobs",
    "Ingress": "/apis/networking.k8s.io/v1/ingresses",
    "PersistentVolume": "/api/v1/persistentvolumes",
    "StorageClass": "/apis/storage.k8s.io/v1/storageclasses",
    "PodDisruptionBudget": "/apis/policy/v1/poddisruptionbudgets",
    "HelmChartConfig": "/apis/helm.cattle.io/v1/helmchartconfigs",
    **{kind: f"/apis/traefik.io/v1alpha1/{kind.lower()}s" for kind in OF_TRAEFIK},
}
WITH_PODS = ("Pod", "CronJob", "Deployment", "StatefulSet", "DaemonSet", "Job")
OPTIONS_OF_TRAEFIK = ("allowCrossNamespace", "allowExternalNameServices")
#: Other values of Traefik's objects may be secrets.
PRINTED_VALUES = ("strategy", "sameSite")


def mappings(value: Any) -> Iterator[Json]:
    if isinstance(value, dict):
        yield value
        value = list(value.values())
    for inner in value if isinstance(value, list) else ():
        yield from mappings(inner)


def pod_spec(item: Json) -> Json:
    return next(one for one in mappings(item["spec"]) if "containers" in one)


def starting_user(item: Json, container: Json, asks_node: bool) -> int:
    """The user with which a container starts. If the spec names none, only its node knows that of the image."""
    context = pod_spec(item).get("securityContext", {}) | container.get("securityContext", {})
    if "runAsUser" in context or context.get("runAsNonRoot") or item["kind"] != "Pod" or not asks_node:
        return int(context.get("runAsUser", bool(context.get("runAsNonRoot"))))
    statuses = item["status"].get("containerStatuses", [])
    ids = [one["containerID"] for one in statuses if one["name"] == container["name"] and "running" in one["state"]]
    if not ids:
        return 0
    file = f"/run/containerd/io.containerd.runtime.v2.task/k8s.io/{ids[0].rpartition('/')[2]}/config.json"
    settings = subprocess.run(["ssh", item["spec"]["nodeName"], "sudo", "cat", file], capture_output=True)
    # The container may just have ended.
    return int(json.loads(settings.stdout)["process"]["user"]["uid"]) if settings.stdout else 0


def step_of_sync(item: Json) -> Json:
    notes = item["metadata"].get("annotations", {})
    hook = notes.get("argocd.argoproj.io/hook") or notes.get("helm.sh/hook", "")
    wave = notes.get("argocd.argoproj.io/sync-wave") or notes.get("helm.sh/hook-weight", "")
    phase = -1 if hook.lower().startswith("pre") else 1 if hook.lower().startswith("post") else 0
    return {"phase": phase, "wave": int(wave) if re.fullmatch(r"[-+]?\d+", wave) else 0}


def users(claim: Json, items: list[Json], asks_node: bool) -> Iterator[Json]:
    """Those of some objects whose pods have a claim among their volumes."""
    for item in (one for one in items if one["metadata"]["namespace"] == claim["metadata"]["namespace"]):
        spec = pod_spec(item)
        sources = {one["name"]: one.get("persistentVolumeClaim", {}) for one in spec.get("volumes", [])}
        own = {name for name, one in sources.items() if one.get("claimName") == claim["metadata"]["name"]}
        if not own or item["metadata"].get("deletionTimestamp"):
            continue
        writable = {name for name in own if not sources[name].get("readOnly")}
        writers, first_writers = (
            [
                starting_user(item, container, asks_node)
                for container in spec.get(key, [])
                if any(one["name"] in writable and not one.get("readOnly") for one in container.get("volumeMounts", []))
            ]
            for key in ("containers", "initContainers")
        )
        yield {
            "kind": item["kind"],
            "name": workloads.workload_of(item) if item["kind"] in ("Pod", "CronJob") else name_of(item),
            "replicas": item["spec"].get("replicas", 1),
            "step": step_of_sync(item),
            "hasFSGroup": "fsGroup" in spec.get("securityContext", {}),
            "writers": writers,
            "initWriters": first_writers,
        }


def is_made_for(volume: Json, claim: Json) -> bool:
    """Whether somebody has made a volume by hand that the claim can take, so that it needs no provisioner."""
    has, wants = volume["spec"], claim["spec"]
    return (
        "pv.kubernetes.io/provisioned-by" not in volume["metadata"].get("annotations", {})
        and has.get("storageClassName", "") == wants.get("storageClassName", "")
        and {*wants["accessModes"]} <= {*has["accessModes"]}
        and name_of({"metadata": has.get("claimRef") or claim["metadata"]}) == name_of(claim)
    )


def of_claim(claim: Json, volumes: list[Json]) -> Json:
    spec = claim["spec"]
    return {
        "name": name_of(claim),
        "storageClass": spec.get("storageClassName", ""),
        "namesItsClass": "f:storageClassName" in json.dumps(claim["metadata"].get("managedFields")),
        "size": spec["resources"]["requests"]["storage"],
        "isShared": "ReadWriteMany" in spec["accessModes"],
        "accessModes": spec["accessModes"],
        "hasOwnVolume": any(is_made_for(volume, claim) for volume in volumes),
        "hasSelector": bool(spec.get("selector")),
        "step": step_of_sync(claim),
    }


def of_class(item: Json) -> Json:
    return {
        "provisioner": item["provisioner"],
        "allowsExpansion": bool(item.get("allowVolumeExpansion")),
        "waitsForPod": item.get("volumeBindingMode") == "WaitForFirstConsumer",
    }


def fields(value: Any, path: str) -> Iterator[str]:
    """The path of each field, without the positions in lists."""
    for inner in value if isinstance(value, list) else ():
        yield from fields(inner, path)
    for key, inner in value.items() if isinstance(value, dict) else ():
        yield f"{path}.{key}={inner}" if key in PRINTED_VALUES else f"{path}.{key}"
        yield from fields(inner, f"{path}.{key}")


def of_route(item: Json) -> Json:
    targets = [
        {"namespace": one.get("namespace") or None, "name": one["name"], "hasPort": "port" in one}
        for one in mappings(item.get("spec"))
        if isinstance(one.get("name"), str)
    ]
    meta = item["metadata"]
    rules = " ".join(str(one["match"]) for one in mappings(item.get("spec")) if "match" in one)
    annotations = [key for key in meta.get("annotations", {}) if key.startswith("traefik.")]
    return {
        "kind": item["kind"],
        "namespace": meta["namespace"],
        "name": meta["name"],
        "targets": targets,
        "fields": sorted({*annotations, *(fields(item.get("spec"), "spec") if item["kind"] in OF_TRAEFIK else ())}),
        "hosts": re.findall(r"""Host(?:SNI)?\(\s*[`"]([^`"]+)""", rules),
    }


def of_budget(item: Json) -> Json:
    return {"name": name_of(item)} | {
        key: item.get("status", {}).get(key, 0) for key in ("desiredHealthy", "expectedPods")
    }


def reading(listed: dict[str, list[Json]], is_built_in: bool) -> Json:
    objects = defaultdict(list, listed)
    with_pods = [one for kind in WITH_PODS for one in objects[kind]]
    services = sorted(objects["Service"], key=lambda one: one["metadata"].get("creationTimestamp", ""))
    # These values may have secrets, so only the names of two options are printed.
    values = "\n".join(one.get("spec", {}).get("valuesContent", "") for one in objects["HelmChartConfig"])
    return {
        "isBuiltIn": is_built_in,
        "claims": [
            of_claim(one, objects["PersistentVolume"]) | {"users": list(users(one, with_pods, asks_node=is_built_in))}
            for one in objects["PersistentVolumeClaim"]
        ],
        "classes": {one["metadata"]["name"]: of_class(one) for one in objects["StorageClass"]},
        "loadBalancers": [
            {
                "name": name_of(one),
                "ports": [{"number": port["port"], "transport": port["protocol"]} for port in one["spec"]["ports"]],
            }
            for one in services
            if one["spec"].get("type") == "LoadBalancer" and not one["spec"].get("loadBalancerClass")
        ],
        "externalNames": [name_of(one) for one in services if one["spec"].get("type") == "ExternalName"],
        "routes": [of_route(one) for kind in (*OF_TRAEFIK, "Ingress") for one in objects[kind]]
        + [route for one in services if (route := of_route(one | {"spec": {}}))["fields"]],
        "optionsOfTraefik": [one for one in OPTIONS_OF_TRAEFIK if re.search(rf"(?i){one}\W+true", values)],
        "budgets": list(map(of_budget, objects["PodDisruptionBudget"])),
    }


if __name__ == "__main__":
    json.dump(reading(workloads.objects_at(find_kubectl(), URLS), sys.argv[1] == "built-in"), sys.stdout)
