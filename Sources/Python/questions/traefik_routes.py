"""Reads Traefik's routes from its API, with the middlewares that guard each."""

import contextlib
import http.client
import json
import re
from collections.abc import Iterator
from typing import NamedTuple
from urllib.parse import urlsplit

import traefik_rules
from asking import Asking, Json, Port
from backends import Backends

# The request header that each stand-in sets, also that of a plugin.
STAND_IN = "X-Stand-In"
LOGINS = {"basicAuth", "digestAuth", "forwardAuth"}
LISTS_OF_ADDRESSES = {"ipAllowList", "ipWhiteList"}


class Route(NamedTuple):
    """ClusterWays.swift describes the fields."""

    way: Json
    scheme: str
    port: int
    rule: str
    priority: list[int]
    redirects: list[Json]

    def as_json(self) -> Json:
        rule = [[one.as_json() for one in alternative] for alternative in traefik_rules.alternatives(self.rule)]
        return self._asdict() | {"rule": rule}


def api(asking: Asking, port: Port, path: str) -> str | None:
    with contextlib.closing(http.client.HTTPConnection(port.machine)) as client:
        client.sock = asking.connect(port, 10)
        client.request("GET", f"/api/{path}")
        with client.getresponse() as response:
            is_api = response.status == 200 and "json" in response.getheader("Content-Type", "")
            return response.read().decode() if is_api else None


def qualified(name: str, user: str) -> str:
    """A name without a provider has that of its user."""
    return name if "@" in name else f"{name}@{user.partition('@')[2]}"


class Settings:
    """What Traefik has made of all its providers."""

    def __init__(self, asking: Asking, port: Port, backends: Backends) -> None:
        self.all = json.loads(api(asking, port, "rawdata") or "")
        entry_points = json.loads(api(asking, port, "entrypoints") or "")
        self.ports = {one["name"]: int(re.findall(r":(\d+)", one["address"])[-1]) for one in entry_points}
        self.backends = backends

    def reached(self, kind: str, names: list[str], user: str) -> Json:
        """These middlewares or services, and those that they are made of."""
        found: Json = {}
        waiting = [qualified(name, user) for name in names]
        for name in waiting:
            if name not in found:
                found[name] = own = self.all.get(kind, {}).get(name, {})
                inner = [one["name"] for one in own.get("weighted", {}).get("services", [])]
                inner += own.get("chain", {}).get("middlewares", [])
                inner += [own[key]["service"] for key in ("mirroring", "failover") if key in own]
                waiting += [qualified(one, name) for one in inner]
        return found

    def lines(self, name: str) -> list[list[str]]:
        """Each way from an entry point to a router, as the names of the routers."""
        parents = self.all["routers"][name].get("parentRefs", [])
        return [[*line, name] for parent in parents for line in self.lines(qualified(parent, name))] or [[name]]

    def way_to(self, services: Json, name: str, filters: list[Json]) -> Json:
        servers = [one for own in services.values() for one in own.get("loadBalancer", {}).get("servers", [])]
        app = self.backends.at([one.get("address") or urlsplit(one.get("url", "")).netloc for one in servers])
        return app.way(name, filters, services)

    def routes_of(self, line: list[str]) -> Iterator[Route]:
        routers = [self.all["routers"][name] for name in line]
        services = self.reached("services", [routers[-1]["service"]], line[-1])
        middlewares: Json = {}
        for name, user in [*zip(line, routers, strict=True), *services.items()]:
            middlewares |= self.reached("middlewares", user.get("middlewares", []), name)
        filters = [{"name": name} | found for name, one in middlewares.items() for found in filters_of(one)]
        # The lab makes TLS options for each name in stand-ins.yml, and they may ask for a client's certificate.
        if options := routers[0].get("tls", {}).get("options"):
            name = qualified(options, line[0])
            filters += [{"name": name, "kind": "tlsStandIn"}] * is_stand_in(
                self.all.get("middlewares", {}).get(name, {})
            )
        for entry_point in routers[0].get("using", []):
            yield Route(
                self.way_to(services, line[-1], filters),
                scheme="https" if "tls" in routers[0] else "http",
                port=self.ports[entry_point],
                rule=" && ".join(f"({router['rule']})" for router in routers),
                priority=[router.get("priority") or len(router["rule"]) for router in routers],
                redirects=list(filter(None, map(redirect_of, middlewares.values()))),
            )

    def routes(self) -> Iterator[Route]:
        routers = self.all.get("routers", {})
        for name in routers:
            if "service" in routers[name] and routers[name].get("status") != "disabled":
                for line in self.lines(name):
                    yield from self.routes_of(line) if routers[line[0]].get("status") != "disabled" else ()

    def ports_of_tcp(self) -> Iterator[Json]:
        """A route for TCP reads no request, so it is like a port."""
        for name, router in self.all.get("tcpRouters", {}).items():
            services = self.reached("tcpServices", [router["service"]], name)
            middlewares = self.reached("tcpMiddlewares", router.get("middlewares", []), name)
            for entry_point in router.get("using", []) if router.get("status") != "disabled" else ():
                title = f"TCP route {router['rule']} on port {self.ports[entry_point]}"
                yield self.way_to(services, title, [found for one in middlewares.values() for found in filters_of(one)])


def is_stand_in(middleware: Json) -> bool:
    return STAND_IN in middleware.get("headers", {}).get("customRequestHeaders", {})


def filters_of(middleware: Json) -> Iterator[Json]:
    """How a middleware may keep a client out. Its users and its other settings are never printed."""
    if middleware.keys() & LOGINS:
        yield {"kind": "login"}
    if is_stand_in(middleware):
        yield {"kind": "standIn"}
    for kind in middleware.keys() & LISTS_OF_ADDRESSES:
        yield {"kind": "addressList", "allows": middleware[kind].get("sourceRange", [])}


def redirect_of(middleware: Json) -> Json | None:
    if own := middleware.get("redirectScheme"):
        return {"pattern": r"^\w+", "replacement": own.get("scheme", "")}
    if own := middleware.get("redirectRegex"):
        return {"pattern": own.get("regex", ""), "replacement": own.get("replacement", "")}
    return None
