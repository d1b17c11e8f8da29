"""What Traefik has made of the routes. If it drops one, a wider route may answer in its place."""

import json
import re
from collections.abc import Iterator

from . import ingress
from .kube import Kube, Object, dig, mappings, name_of
from .project import digest

ROUTES = [("networking.k8s.io/v1", "Ingress"), ("traefik.io/v1alpha1", "IngressRoute")]


def version(kube: Kube) -> str:
    """A digest that changes with the routes, their middlewares and their Services."""
    kinds = [*ROUTES, ("traefik.io/v1alpha1", "Middleware"), ("v1", "Service")]
    return digest([item["metadata"]["resourceVersion"] for kind in kinds for item in kube.all(*kind)])


def without_service(kube: Kube, services: list[Object]) -> Iterator[Object]:
    """Traefik does not even list a route whose Service or port is missing."""
    specs = {name_of(service): service["spec"] for service in services}
    for item in (item for kind in ROUTES for item in kube.all(*kind)):
        for part in mappings(item.get("spec")):
            for target in [part["service"]] if dig(part, "service", "name") else part.get("services") or []:
                if dig(target, "kind") not in (None, "Service") or not dig(target, "name") or "@" in target["name"]:
                    continue
                name = f"{target.get('namespace') or item['metadata']['namespace']}/{target['name']}"
                port = dig(target, "port", "number") or dig(target, "port", "name") or target.get("port")
                ports = {str(one.get(key)) for one in dig(specs, name, "ports") or [] for key in ("port", "name")}
                if str(port) not in ports and dig(specs, name, "type") != "ExternalName":
                    route = {"kind": item["kind"], "route": name_of(item)}
                    yield {"missingPort": route | {"service": name, "port": str(port)}}


def qualified(name: str, user: str) -> str:
    return name if "@" in name else f"{name}@{user.rpartition('@')[2]}"


class Routers:
    def __init__(self, state: Object) -> None:
        self.state = state
        self.routers: dict[str, Object] = state.get("routers", {})

    @staticmethod
    def read() -> "Routers":
        return Routers(json.load(ingress.get("pi1", "/api/rawdata", 18080)))

    def disabled(self) -> Iterator[Object]:
        for name, router in sorted(self.routers.items()):
            if router.get("status") == "disabled" and "@kubernetes" in name:
                yield {"disabledRoute": {"rule": router.get("rule", ""), "error": router["error"][0]}}

    def most_servers(self, host: str) -> int:
        """The most pods behind one route of a host."""
        own = {name: one for name, one in self.routers.items() if host in re.split('[`"]', one.get("rule", ""))}
        services = (qualified(one.get("service", ""), name) for name, one in own.items())
        servers = (dig(self.state, "services", name, "loadBalancer", "servers") or [] for name in services)
        return max(map(len, servers), default=0)
