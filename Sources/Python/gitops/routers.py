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


def without_service(kube: Kube, services: list[Object]) -> Iterator[str]:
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
                    yield f"{item['kind']} {name_of(item)} names port {port} of Service {name}, which does not exist"


def matches(rule: str, host: str, path: str) -> bool:
    """Whether a rule of hosts and paths takes a plain request. A rule with other conditions takes none."""
    results: dict[str, list[bool]] = {"Host": [], "Path": []}
    for name, value in re.findall(r"(!?\w+)\([`\"](.*?)[`\"]\)", rule):
        if name not in ("Host", "HostRegexp", "Path", "PathPrefix", "PathRegexp"):
            return False
        given = host if name.startswith("Host") else path
        pattern = value if name.endswith("Regexp") else f"^{re.escape(value)}{'' if name == 'PathPrefix' else '$'}"
        try:
            results[name[:4]].append(bool(re.search(pattern, given)))
        except re.error:
            return False
    return all(any(some) for some in results.values() if some)


def qualified(name: str, user: str) -> str:
    return name if "@" in name else f"{name}@{user.rpartition('@')[2]}"


class Routers:
    def __init__(self, state: Object) -> None:
        self.state = state
        self.routers: dict[str, Object] = state.get("routers", {})

    @staticmethod
    def read() -> "Routers":
        return Routers(json.load(ingress.get("pi1", "/api/rawdata", 18080)))

    def disabled(self) -> Iterator[str]:
        for name, router in sorted(self.routers.items()):
            if router.get("status") == "disabled" and "@kubernetes" in name:
                yield f"Traefik has disabled the route {router.get('rule')}: {ingress.explained(router['error'][0])}"

    def serving(self, host: str, path: str) -> str | None:
        """The router that takes a page by HTTPS, or else by HTTP."""
        ranks = {
            name: ("websecure" in one.get("entryPoints", []), one.get("priority") or len(one["rule"]))
            for name, one in self.routers.items()
            if "@kubernetes" in name and one.get("status") != "disabled" and matches(one["rule"], host, path)
        }
        return max(ranks, key=lambda name: ranks[name], default=None)

    def guards(self, router: str) -> set[str]:
        """Its middlewares that may refuse others although they let the lab pass, also those in chains."""
        names = [qualified(name, router) for name in self.routers[router].get("middlewares", [])]
        for name in names:
            inner = dig(self.state, "middlewares", name, "chain", "middlewares") or []
            names += {qualified(one, name) for one in inner} - {*names}
        used = {name: dig(self.state, "middlewares", name) or {} for name in names}
        stand_ins = {name for name, one in used.items() if "X-Stand-In" in json.dumps(one.get("headers"))}
        return stand_ins | {"ipAllowList" for one in used.values() if one.keys() & {"ipAllowList", "ipWhiteList"}}

    def server_count(self, router: str) -> int:
        service = qualified(self.routers[router].get("service", ""), router)
        return len(dig(self.state, "services", service, "loadBalancer", "servers") or [])
