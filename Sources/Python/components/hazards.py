"""hazards.py PLACE [BASE]: what works in the lab, but not on several nodes, or not with k3s's and Longhorn's defaults.

PLACE is `built-in` if stand-ins take the place of those two. BASE is the `state` that the base's lab has printed.
WorkloadRecord.swift describes the output.
"""

import json
import re
import subprocess
import sys
from collections import defaultdict
from collections.abc import Iterator
from typing import Any, NamedTuple

import workloads
from workloads import Json, name_of

OF_TRAEFIK = ("IngressRoute", "IngressRouteTCP", "Middleware", "TraefikService")
URLS = {
    **{kind: url for kind, url in workloads.URLS.items() if not kind.startswith("Vault")},
    "Service": "/api/v1/services",
    "CronJob": "/apis/batch/v1/cronjobs",
    "Job": "/apis/batch/v1/jobs",
    "Ingress": "/apis/networking.k8s.io/v1/ingresses",
    "StorageClass": "/apis/storage.k8s.io/v1/storageclasses",
    "PodDisruptionBudget": "/apis/policy/v1/poddisruptionbudgets",
    "HelmChartConfig": "/apis/helm.cattle.io/v1/helmchartconfigs",
    **{kind: f"/apis/traefik.io/v1alpha1/{kind.lower()}s" for kind in OF_TRAEFIK},
}
RUNNING = ("Deployment", "StatefulSet", "DaemonSet")
PORTS_OF_TRAEFIK = [(80, "TCP"), (443, "TCP")]


class Hazard(NamedTuple):
    # If the base has a hazard with the same key, production has shown that it copes with it.
    key: str
    # The entry of `--may-differ`, without its place.
    label: str
    detail: str
    isRefused: bool = True


def mappings(value: Any) -> Iterator[Json]:
    if isinstance(value, dict):
        yield value
        value = list(value.values())
    for inner in value if isinstance(value, list) else ():
        yield from mappings(inner)


def pod_spec(item: Json) -> Json:
    return next(one for one in mappings(item["spec"]) if "containers" in one)


def writers(spec: Json, claim: Json, key: str = "containers") -> list[Json]:
    """The containers of a pod that mount a claim, and may write to it."""
    sources = {one["name"]: one.get("persistentVolumeClaim", {}) for one in spec.get("volumes", [])}
    own = {name for name, one in sources.items() if one.get("claimName") == claim["metadata"]["name"]}
    own -= {name for name in own if sources[name].get("readOnly")}
    return [
        container
        for container in spec.get(key, [])
        if any(one["name"] in own and not one.get("readOnly") for one in container.get("volumeMounts", []))
    ]


def starting_user(pod: Json, container: Json) -> int:
    """The user with which a container starts. If the spec names none, only its node knows that of the image."""
    context = pod_spec(pod).get("securityContext", {}) | container.get("securityContext", {})
    if "runAsUser" in context or context.get("runAsNonRoot") or pod["kind"] != "Pod":
        return int(context.get("runAsUser", bool(context.get("runAsNonRoot"))))
    statuses = pod["status"].get("containerStatuses", [])
    ids = [one["containerID"] for one in statuses if one["name"] == container["name"] and "running" in one["state"]]
    if not ids:
        return 0
    file = f"/run/containerd/io.containerd.runtime.v2.task/k8s.io/{ids[0].rpartition('/')[2]}/config.json"
    settings = subprocess.run(["ssh", pod["spec"]["nodeName"], "sudo", "cat", file], capture_output=True)
    # The container may just have ended.
    return int(json.loads(settings.stdout)["process"]["user"]["uid"]) if settings.stdout else 0


def step_of_sync(item: Json) -> tuple[int, int]:
    """The phase and the wave in which Argo CD applies an object."""
    notes = item["metadata"].get("annotations", {})
    hook = notes.get("argocd.argoproj.io/hook") or notes.get("helm.sh/hook", "")
    wave = notes.get("argocd.argoproj.io/sync-wave") or notes.get("helm.sh/hook-weight", "")
    phase = -1 if hook.lower().startswith("pre") else 1 if hook.lower().startswith("post") else 0
    return phase, int(wave) if re.fullmatch(r"[-+]?\d+", wave) else 0


class Cluster:
    def __init__(self, objects: dict[str, list[Json]], base: Json | None) -> None:
        self.objects, self.base = defaultdict(list, objects), base
        self.claims = self.objects["PersistentVolumeClaim"]
        self.classes = {one["metadata"]["name"]: one for one in self.objects["StorageClass"]}
        self.sizes = {name_of(one): one["spec"]["resources"]["requests"]["storage"] for one in self.claims}

    def near(self, item: Json, *kinds: str) -> list[Json]:
        found = (one for kind in kinds for one in self.objects[kind] if not one["metadata"].get("deletionTimestamp"))
        return [one for one in found if one["metadata"]["namespace"] == item["metadata"]["namespace"]]

    def class_of(self, claim: Json) -> str:
        """Longhorn makes its own class the default, and the lab's default is always `local-path`."""
        own = str(claim["spec"].get("storageClassName", ""))
        is_named = "f:storageClassName" in json.dumps(claim["metadata"].get("managedFields"))
        has_longhorn = any(self.is_longhorn(one["spec"].get("storageClassName", "")) for one in self.claims)
        return "longhorn" if own == "local-path" and not is_named and has_longhorn else own

    def is_longhorn(self, name: str) -> bool:
        return "longhorn" in self.classes.get(name, {}).get("provisioner", name)

    def users_without_root(self) -> Iterator[tuple[Json, Json]]:
        """Each claim on a disk of Longhorn, with each pod or job that writes to it. A shared volume is open to all."""
        for claim in self.claims:
            if self.is_longhorn(self.class_of(claim)) and "ReadWriteMany" not in claim["spec"]["accessModes"]:
                for pod in self.near(claim, "Pod", "CronJob"):
                    if any(starting_user(pod, one) for one in writers(pod_spec(pod), claim)):
                        yield claim, pod

    def closed_volumes(self) -> Iterator[Hazard]:
        for claim, pod in self.users_without_root():
            spec = pod_spec(pod)
            is_prepared = any(not starting_user(pod, one) for one in writers(spec, claim, "initContainers"))
            # However the base has got the right to write, production's volume has kept it.
            if self.base is None or not (is_prepared or "fsGroup" in spec.get("securityContext", {})):
                yield Hazard(
                    f"owner of {name_of(claim)}",
                    f"owner of claim {name_of(claim)}",
                    f"is root on Longhorn, so {workloads.workload_of(pod)} cannot write there without `fsGroup`",
                )

    def grown_claims(self) -> Iterator[Hazard]:
        for claim in self.claims:
            name, own_class = name_of(claim), self.class_of(claim)
            can_grow = own_class not in self.classes or self.classes[own_class].get("allowVolumeExpansion")
            if self.base and self.base["sizes"].get(name, self.sizes[name]) != self.sizes[name] and not can_grow:
                detail = f"cannot become {self.sizes[name]}, since the class {own_class} allows no expansion"
                yield Hazard(f"size of {name}", f"size of claim {name}", detail)

    def early_claims(self) -> Iterator[Hazard]:
        for claim in self.claims:
            name, own_class = name_of(claim), self.class_of(claim)
            mode = self.classes.get(own_class, {}).get("volumeBindingMode")
            if (own_class == "local-path" or mode == "WaitForFirstConsumer") and not claim["spec"].get("selector"):
                users = [
                    one
                    for one in self.near(claim, *RUNNING, "Job")
                    if any(part.get("claimName") == claim["metadata"]["name"] for part in mappings(pod_spec(one)))
                ]
                is_new = self.base is not None and name not in self.base["sizes"]
                if is_new and step_of_sync(claim) < min(map(step_of_sync, users), default=(0, 0)):
                    detail = f"comes before that of its pods, so the sync never ends: {own_class} waits for a first pod"
                    yield Hazard(f"wave of {name}", f"wave of claim {name}", detail)

    def taken_ports(self) -> Iterator[Hazard]:
        """A cluster that has such a conflict already does not use ServiceLB, so all have one key."""
        owners = dict.fromkeys(PORTS_OF_TRAEFIK, "Traefik")
        for service in sorted(self.objects["Service"], key=lambda one: one["metadata"].get("creationTimestamp", "")):
            spec = service["spec"]
            if spec.get("type") == "LoadBalancer" and not spec.get("loadBalancerClass"):
                for port in spec["ports"]:
                    owner = owners.setdefault((port["port"], port["protocol"]), name_of(service))
                    if owner != name_of(service):
                        detail = f"stays pending on k3s, since {owner} has port {port['port']} on every node"
                        yield Hazard("ServiceLB", f"load balancer of Service {name_of(service)}", detail)

    def routes_beyond_defaults(self) -> Iterator[Hazard]:
        """Each is one option of Traefik, which holds for all routes of its provider."""
        external = {name_of(one) for one in self.objects["Service"] if one["spec"].get("type") == "ExternalName"}
        values = "\n".join(one.get("spec", {}).get("valuesContent", "") for one in self.objects["HelmChartConfig"])
        for item in (one for kind in (*OF_TRAEFIK, "Ingress") for one in self.objects[kind]):
            home, provider = item["metadata"]["namespace"], "Ingress" if item["kind"] == "Ingress" else "CRD"
            for target in (one for one in mappings(item.get("spec")) if isinstance(one.get("name"), str)):
                name = f"{target.get('namespace') or home}/{target['name']}"
                if not name.startswith(f"{home}/") or name.endswith("@kubernetescrd"):
                    option, deed = "allowCrossNamespace", f"names {name.removeprefix(f'{home}/')} in another namespace"
                elif name in external and "port" in target:
                    option, deed = "allowExternalNameServices", f"leads to {name}, which is an ExternalName"
                else:
                    continue
                if not re.search(rf"(?i){option}\W+true", values):
                    detail = f"{deed}; k3s's Traefik drops such a route unless `{option}` is set"
                    yield Hazard(f"{provider} {option}", f"{item['kind']} {name_of(item)}", detail)

    def second_writers(self) -> Iterator[Hazard]:
        for claim in (one for one in self.claims if "ReadWriteMany" not in one["spec"]["accessModes"]):
            users = [one for one in self.near(claim, *RUNNING) if writers(pod_spec(one), claim)]
            if (count := sum(one["spec"].get("replicas", 1) for one in users)) > 1:
                names = " and ".join(map(name_of, users))
                detail = (
                    f"is written by {count} pods of {names}, but only one node can have it. "
                    "A pod on another node never starts, and two on the same node may damage the data"
                )
                yield Hazard(f"writers of {name_of(claim)}", f"claim {name_of(claim)}", detail, isRefused=False)

    def blocked_drains(self) -> Iterator[Hazard]:
        for budget in self.objects["PodDisruptionBudget"]:
            status = budget.get("status", {})
            if status.get("desiredHealthy", 0) >= status.get("expectedPods", 0) > 0:
                detail = "lets none of its pods go, so no node with one of them can be drained"
                label = f"PodDisruptionBudget {name_of(budget)}"
                yield Hazard(label, label, detail, isRefused=False)

    def hazards(self, is_built_in: bool) -> list[Hazard]:
        found = [*self.second_writers(), *self.blocked_drains()]
        if is_built_in:
            found += [*self.closed_volumes(), *self.grown_claims(), *self.early_claims()]
            found += [*self.taken_ports(), *self.routes_beyond_defaults()]
        return list({one.label: one for one in found}.values())


def reading(objects: dict[str, list[Json]], is_built_in: bool, base: Json | None) -> Json:
    cluster = Cluster(objects, base)
    found = cluster.hazards(is_built_in)
    new = [one._asdict() for one in found if base and one.key not in base["keys"]]
    return {"new": new, "state": json.dumps({"keys": [one.key for one in found], "sizes": cluster.sizes})}


def main(place: str, base: str = "null") -> None:
    objects = workloads.objects_at(workloads.find_kubectl(), URLS)
    json.dump(reading(objects, place == "built-in", json.loads(base)), sys.stdout)


if __name__ == "__main__":
    main(*sys.argv[1:])
