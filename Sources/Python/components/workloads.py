"""Prints the workloads of a cluster, and the liveness and startup probes of its running containers, as JSON.

WorkloadReading.swift describes the output. It is `null` if no kubeconfig is at hand here.
"""

import contextlib
import hashlib
import json
import re
import sys
from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Any

from cluster_api import NotFound, connected, find_kubectl

Json = dict[str, Any]
VSO = "/apis/secrets.hashicorp.com/v1beta1"
URLS = {
    "Pod": "/api/v1/pods",
    "PersistentVolumeClaim": "/api/v1/persistentvolumeclaims",
    "Deployment": "/apis/apps/v1/deployments",
    "StatefulSet": "/apis/apps/v1/statefulsets",
    "DaemonSet": "/apis/apps/v1/daemonsets",
    "VaultDynamicSecret": f"{VSO}/vaultdynamicsecrets",
    "VaultPKISecret": f"{VSO}/vaultpkisecrets",
}


def objects_at(kubectl: list[str], urls: dict[str, str]) -> dict[str, list[Json]]:
    objects: dict[str, list[Json]] = {kind: [] for kind in urls}
    with connected(kubectl) as api:
        for kind, url in urls.items():
            with contextlib.suppress(NotFound):
                objects[kind] = [one | {"kind": kind} for one in api.get(url)["items"] or []]
    return objects


def name_of(one: Json) -> str:
    return f"{one['metadata']['namespace']}/{one['metadata']['name']}"


def names_in(value: Any, kind: str) -> Iterator[str]:
    """The objects of the kind `secret` or `configMap` that a variable or a volume names."""
    if isinstance(value, dict):
        for key in value.keys() & {f"{kind}KeyRef", f"{kind}Ref", kind}:
            if isinstance(value[key], dict):
                yield value[key].get("secretName") or value[key].get("name")
        value = list(value.values())
    for inner in value if isinstance(value, list) else ():
        yield from names_in(inner, kind)


def secrets_in(value: Any) -> Iterator[str]:
    return names_in(value, "secret")


def secret_readings(pod: Json) -> dict[str, bool]:
    """For each Secret of a pod's spec, whether a container keeps the value that it had at its start."""
    volumes = {volume["name"]: volume for volume in pod.get("volumes", [])}
    sidecars = [one for one in pod.get("initContainers", []) if one.get("restartPolicy") == "Always"]
    found: dict[str, bool] = {}
    for container in pod["containers"] + sidecars:
        found |= dict.fromkeys(secrets_in([container.get("env"), container.get("envFrom")]), True)
        for mount in container.get("volumeMounts", []):
            # The kubelet does not update a mount of a single file.
            is_single = bool(mount.get("subPath") or mount.get("subPathExpr"))
            found |= {name: found.get(name) or is_single for name in secrets_in(volumes.get(mount["name"]))}
    # An init container may have written it into a file of settings, or may only have used it itself.
    return dict.fromkeys(secrets_in([pod.get("initContainers"), pod.get("volumes")]), False) | found


def is_reloaded(workload: Json, secret: str) -> bool:
    """Whether an annotation asks a controller such as Reloader to restart it when this Secret changes."""
    of_pods = workload["spec"]["template"].get("metadata", {}).get("annotations", {})
    for key, text in (of_pods | workload["metadata"].get("annotations", {})).items():
        if "reload" not in key.lower() or key.startswith("configmap.") or "exclude" in key or text == "false":
            continue
        if not key.endswith("/reload") or text == "true":
            return True
        # The value lists the Secrets, by names or by regular expressions.
        with contextlib.suppress(re.error):
            if any(re.fullmatch(pattern.strip(), secret) for pattern in text.split(",")):
                return True
    return False


def leases_without_restart(workload: Json, leases: list[Json]) -> Iterator[Json]:
    meta = workload["metadata"]
    readings = secret_readings(workload["spec"]["template"]["spec"])
    for lease in (one for one in leases if one["metadata"]["namespace"] == meta["namespace"]):
        secret = lease["spec"].get("destination", {}).get("name")
        targets = [(one.get("kind"), one.get("name")) for one in lease["spec"].get("rolloutRestartTargets") or []]
        if secret in readings and (workload["kind"], meta["name"]) not in targets:
            has_reloader = is_reloaded(workload, secret)
            yield {"secret": secret, "isReadOnce": readings[secret] and not has_reloader, "hasReloader": has_reloader}


def contested_claims(workload: Json, claims: list[Json]) -> list[str]:
    spec, pod = workload["spec"], workload["spec"]["template"]["spec"]
    update = spec.get("strategy", {}).get("rollingUpdate")
    if not update or update.get("maxSurge") in (0, "0%") or not spec.get("replicas"):
        return []
    is_pinned = "nodeName" in pod or "kubernetes.io/hostname" in pod.get("nodeSelector", {})
    exclusive = [["ReadWriteOncePod"]] + ([] if is_pinned else [["ReadWriteOnce"]])
    own = {one.get("persistentVolumeClaim", {}).get("claimName") for one in pod.get("volumes", [])}
    return [
        claim["metadata"]["name"]
        for claim in claims
        if claim["metadata"]["namespace"] == workload["metadata"]["namespace"]
        and claim["metadata"]["name"] in own
        and claim["spec"]["accessModes"] in exclusive
    ]


def workload_of(pod: Json) -> str:
    meta = pod["metadata"]
    owner = next(iter(meta.get("ownerReferences", [])), {"kind": "Pod", "name": meta["name"]})
    name = owner["name"].rpartition("-")[0] if owner["kind"] == "ReplicaSet" else owner["name"]
    return f"{meta['namespace']}/{meta['name'] if owner['kind'] == 'Node' else name}"


def request(probe: Json, container: Json, pod: Json) -> Json:
    """What kubelet_probe.py needs to send a probe from the pod's node."""
    kind = next(key for key in ("httpGet", "tcpSocket", "grpc") if key in probe)
    ports = {port.get("name"): port["containerPort"] for port in container.get("ports", [])}
    action = probe[kind]
    address = {"host": action.get("host") or pod["status"]["podIP"], "port": ports.get(action["port"], action["port"])}
    return {"kind": kind, **action, **address}


def probes(kubectl: list[str], pod: Json, container: Json, status: Json) -> Iterator[Json]:
    began = datetime.fromisoformat(status["state"]["running"]["startedAt"])
    age = (datetime.now(UTC) - began).total_seconds()
    meta, is_alone = pod["metadata"], len(pod["spec"]["containers"]) == 1
    owner = workload_of(pod) if is_alone else f"{container['name']} in {workload_of(pod)}"
    # The kubelet has already seen a startup probe succeed if the container counts as started.
    for kind in ["liveness"] if status.get("started") else ["liveness", "startup"]:
        if not (probe := container.get(f"{kind}Probe")):
            continue
        allowed = probe.get("initialDelaySeconds", 0) + probe["periodSeconds"] * probe["failureThreshold"]
        is_up = status["ready"] and ("readinessProbe" in container or "startupProbe" in container)
        found = {
            "name": f"{kind} probe of {owner}",
            "container": status["containerID"],
            "timeout": probe["timeoutSeconds"],
        }
        found["secondsToStart"] = 0 if is_up else max(0, allowed - age)
        if "exec" in probe:
            inside = [
                "exec",
                f"--namespace={meta['namespace']}",
                meta["name"],
                f"--container={container['name']}",
                "--",
            ]
            yield found | {"command": kubectl + inside + expanded(probe["exec"]["command"], container)}
        else:
            yield found | {"node": pod["spec"]["nodeName"], "request": json.dumps(request(probe, container, pod))}


def expanded(command: list[str], container: Json) -> list[str]:
    """The kubelet turns `$$` into `$`, and `$(NAME)` into the value in the spec. One with `valueFrom` is empty."""
    values = {one["name"]: one.get("value", "") for one in container.get("env", [])}

    def replacement(found: re.Match[str]) -> str:
        return "$" if found[0] == "$$" else str(values.get(found[1], found[0]))

    return [re.sub(r"\$\$|\$\(([^)]*)\)", replacement, word) for word in command]


def running(pods: list[Json]) -> Iterator[tuple[Json, Json, Json]]:
    """Each running container with its pod and its status. A job's container ends by itself."""
    for pod in pods:
        spec, state = pod["spec"], pod["status"]
        containers = {one["name"]: one for one in spec["containers"] + spec.get("initContainers", [])}
        if spec.get("restartPolicy") == "Always" and not pod["metadata"].get("deletionTimestamp"):
            for status in state.get("containerStatuses", []) + state.get("initContainerStatuses", []):
                if "running" in status["state"]:
                    yield pod, containers[status["name"]], status


def restart_of(workload: Json, pods: list[Json]) -> list[list[str]]:
    """The arguments of the kubectl that replaces its pods, and of the one that waits for that."""
    inside = f"--namespace={workload['metadata']['namespace']}"
    if workload["spec"].get("updateStrategy", {}).get("type") == "OnDelete":
        own = [pod["metadata"]["name"] for pod in pods if workload_of(pod) == name_of(workload)]
        return [[inside, "delete", "pods", *own]] if own else []
    name = f"{workload['kind'].lower()}/{workload['metadata']['name']}"
    return [[inside, "rollout", "restart", name], [inside, "rollout", "status", name]]


def restart(workload: Json, pods: list[Json]) -> Json:
    spec, namespace = workload["spec"], workload["metadata"]["namespace"]
    kinds = {"configMap": "ConfigMap", "secret": "Secret"}
    reads = {f"{kinds[key]} {namespace}/{name}" for key in kinds for name in names_in(spec["template"]["spec"], key)}
    is_replaceable = workload["kind"] == "Deployment" and not spec.get("paused")
    own = [pod for pod in pods if is_replaceable and workload_of(pod) == name_of(workload)]
    return {
        "name": name_of(workload),
        "steps": restart_of(workload, pods),
        "reads": sorted(reads),
        "replaceable": [status["containerID"] for _, _, status in running(own)],
    }


def reading(kubectl: list[str], objects: dict[str, list[Json]]) -> Json:
    leases = objects["VaultDynamicSecret"] + objects["VaultPKISecret"]
    owners = objects["Deployment"] + objects["StatefulSet"] + objects["DaemonSet"]
    workloads = [
        {
            "name": name_of(one),
            "template": hashlib.sha256(json.dumps(one["spec"]["template"]["spec"]).encode()).hexdigest()[:16],
            "leasesWithoutRestart": list(leases_without_restart(one, leases)),
            "contestedClaims": contested_claims(one, objects["PersistentVolumeClaim"]),
        }
        for one in owners
    ]
    containers = list(running(objects["Pod"]))
    return {
        "kubectl": kubectl,
        "workloads": workloads,
        "restarts": [restart(one, objects["Pod"]) for one in owners],
        "containers": [status["containerID"] for _, _, status in containers],
        "probes": [probe for one in containers for probe in probes(kubectl, *one)],
    }


def main() -> Json | None:
    return reading(kubectl, objects_at(kubectl, URLS)) if (kubectl := find_kubectl()) else None


if __name__ == "__main__":
    json.dump(main(), sys.stdout)
