"""Which workload answers at an address in a cluster, and the ports that lead there without a route."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import NamedTuple

import web_sites
from asking import Json, in_parallel


class App(NamedTuple):
    """What answers somewhere."""

    # Each Service and workload with these pods, with their port.
    targets: list[tuple[str, int]]
    # As `NAMESPACE/NAME`.
    workloads: list[str]

    def way(self, name: str, filters: list[Json], services: Iterable[str] = ()) -> Json:
        """A way to it, perhaps through some services of Traefik. ClusterWays.swift describes the fields."""
        app = [{"name": one} for one in services] + [{"name": one, "port": port} for one, port in self.targets]
        return {"name": name, "app": app, "workloads": self.workloads, "filters": filters}


def name_of(item: Json) -> str:
    return f"{item['metadata']['namespace']}/{item['metadata']['name']}"


def workload_of(pod: Json) -> str:
    owner = next(iter(pod["metadata"].get("ownerReferences", [])), {"kind": "Pod", "name": pod["metadata"]["name"]})
    name = owner["name"].rpartition("-")[0] if owner["kind"] == "ReplicaSet" else owner["name"]
    return f"{pod['metadata']['namespace']}/{name}"


def joined(parts: list[App]) -> App:
    targets = {one for part in parts for one in part.targets}
    return App(sorted(targets, key=str), sorted({one for part in parts for one in part.workloads}))


def is_tcp(port: Json) -> bool:
    return bool(port.get("protocol", "TCP") == "TCP")


class Backends:
    def __init__(self) -> None:
        pods, self.services, slices = in_parallel(web_sites.objects, ["pods", "services", "endpointslices"])
        # A pod on its way out may belong to a workload that was renamed.
        self.pods = {name_of(pod): pod for pod in pods if not pod["metadata"].get("deletionTimestamp")}
        self.by_address: dict[str, list[App]] = defaultdict(list)
        # By the name of a Service and that of its port, each pod with its address and its port.
        self.targets: dict[tuple[str, str], list[tuple[Json | None, str, int]]] = defaultdict(list)
        for item in slices:
            self.add_slice(item)
        for service in self.services:
            for port in service["spec"].get("ports", []):
                self.by_address[f"{service['spec'].get('clusterIP')}:{port['port']}"] = self.behind(service, port)

    def add_slice(self, item: Json) -> None:
        namespace = item["metadata"]["namespace"]
        service = f"{namespace}/{item['metadata'].get('labels', {}).get('kubernetes.io/service-name')}"
        for endpoint in item.get("endpoints") or []:
            pod = self.pods.get(f"{namespace}/{endpoint.get('targetRef', {}).get('name')}")
            workloads = [workload_of(pod)] if pod else []
            for port in item.get("ports") or []:
                number, address = port.get("port"), f"{endpoint['addresses'][0]}:{port.get('port')}"
                targets = [(name, number) for name in [f"Service {service}", *workloads]]
                self.by_address[address].append(App(targets, workloads))
                self.targets[service, port.get("name", "")].append((pod, address, number))

    def behind(self, service: Json, port: Json) -> list[App]:
        targets = self.targets[name_of(service), port.get("name", "")]
        return [one for _, address, _ in targets for one in self.by_address[address]]

    def at(self, addresses: list[str]) -> App:
        return joined([one for address in addresses for one in self.by_address[address]])

    @property
    def images(self) -> dict[str, list[str]]:
        return {
            workload_of(pod): [re.sub(r"(:[^/@]*)?(@.*)?$", "", one["image"]) for one in pod["spec"]["containers"]]
            for pod in self.pods.values()
        }

    def ports_of_services(self) -> Iterator[Json]:
        """Kubernetes may choose the number of a node port, so each is named by its Service's own port."""
        for service in self.services:
            spec = service["spec"]
            allowed = spec.get("loadBalancerSourceRanges")
            for port in filter(is_tcp, spec.get("ports", [])):
                app, title = joined(self.behind(service, port)), f"for port {port['port']} of {name_of(service)}"
                if spec.get("type") == "LoadBalancer":
                    yield app.way(
                        f"load balancer {title}", [{"kind": "addressList", "allows": allowed}] if allowed else []
                    )
                # A load balancer has a node port too, to which its list does not apply.
                if port.get("nodePort") and (spec["type"] == "NodePort" or allowed):
                    yield app.way(f"node port {title}", [])
                if spec.get("externalIPs"):
                    yield app.way(f"external address {title}", [])

    def ports_of_pods(self) -> Iterator[Json]:
        """A pod in its node's network need not declare its ports, so those that Services name count too."""
        found = {
            (workload_of(pod), port["hostPort"]): port["containerPort"]
            for pod in self.pods.values()
            for container in pod["spec"]["containers"]
            for port in container.get("ports", [])
            if port.get("hostPort") and is_tcp(port) and not port.get("hostIP", "").startswith("127.")
        }
        for pod, _, number in (target for targets in self.targets.values() for target in targets):
            if pod and pod["spec"].get("hostNetwork"):
                found[workload_of(pod), number] = number
        for (workload, outside), inside in found.items():
            yield App([(workload, inside)], [workload]).way(f"host port {outside} of {workload}", [])
