"""Reads Traefik's routes from its API, with the middlewares that guard each."""

import contextlib
import http.client
import json
import re
from collections.abc import Iterable, Iterator
from urllib.parse import urlsplit

import address_lists
from asking import Asking, Json, Port
from backends import Backends
from ways import Way

# The request header that each stand-in sets, also that of a plugin.
STAND_IN = "X-Stand-In"
# A real middleware counts by what it does, so it may get another name.
LOGINS = {"basicAuth", "digestAuth", "forwardAuth"}
LISTS_OF_ADDRESSES = {"ipAllowList", "ipWhiteList"}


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

    def is_stand_in(self, middleware: str) -> bool:
        own = self.all.get("middlewares", {}).get(middleware, {})
        return STAND_IN in own.get("headers", {}).get("customRequestHeaders", {})

    def lines(self, name: str) -> list[list[str]]:
        """Each way from an entry point to a router, as the names of the routers."""
        parents = self.all["routers"][name].get("parentRefs", [])
        return [[*line, name] for parent in parents for line in self.lines(qualified(parent, name))] or [[name]]

    def way_to(self, services: Json, name: str, middlewares: Json) -> Way:
        servers = [one for own in services.values() for one in own.get("loadBalancer", {}).get("servers", [])]
        way = self.backends.at(name, [one.get("address") or urlsplit(one.get("url", "")).netloc for one in servers])
        return way._replace(app=[*services, *way.app], clients=clients_of(middlewares.values()))

    def routes_of(self, line: list[str]) -> Iterator[Way]:
        routers = [self.all["routers"][name] for name in line]
        services = self.reached("services", [routers[-1]["service"]], line[-1])
        middlewares: Json = {}
        for name, user in [*zip(line, routers, strict=True), *services.items()]:
            middlewares |= self.reached("middlewares", user.get("middlewares", []), name)
        guards = ["a login"] * any(one.keys() & LOGINS for one in middlewares.values())
        guards += [f"middleware {name}" for name in middlewares if self.is_stand_in(name)]
        # The lab makes TLS options for each name in stand-ins.yml, and they may ask for a client's certificate.
        if (options := routers[0].get("tls", {}).get("options")) and self.is_stand_in(qualified(options, line[0])):
            guards.append(f"TLS options {qualified(options, line[0])}")
        for entry_point in routers[0].get("using", []):
            yield self.way_to(services, line[-1], middlewares)._replace(
                guards=guards,
                named=[f"middleware {name}" for name, one in middlewares.items() if is_real_guard(one)],
                scheme="https" if "tls" in routers[0] else "http",
                port=self.ports[entry_point],
                rule=" && ".join(f"({router['rule']})" for router in routers),
                priority=[router.get("priority") or len(router["rule"]) for router in routers],
                redirects=list(filter(None, map(redirect_of, middlewares.values()))),
            )

    def routes(self) -> Iterator[Way]:
        routers = self.all.get("routers", {})
        for name in routers:
            if "service" in routers[name] and routers[name].get("status") != "disabled":
                for line in self.lines(name):
                    yield from self.routes_of(line) if routers[line[0]].get("status") != "disabled" else ()

    def ports_of_tcp(self) -> Iterator[Way]:
        """A route for TCP reads no request, so it is like a port."""
        for name, router in self.all.get("tcpRouters", {}).items():
            services = self.reached("tcpServices", [router["service"]], name)
            middlewares = self.reached("tcpMiddlewares", router.get("middlewares", []), name)
            for entry_point in router.get("using", []) if router.get("status") != "disabled" else ():
                title = f"TCP route {router['rule']} on port {self.ports[entry_point]}"
                yield self.way_to(services, title, middlewares)


def clients_of(middlewares: Iterable[Json]) -> list[str]:
    lists = (one[kind].get("sourceRange", []) for one in middlewares for kind in one.keys() & LISTS_OF_ADDRESSES)
    return address_lists.passing_all(lists)


def is_real_guard(middleware: Json) -> bool:
    is_selective = address_lists.newly_admitted(clients_of([middleware]), address_lists.EVERYONE)
    return bool(is_selective or middleware.keys() & LOGINS)


def redirect_of(middleware: Json) -> list[str] | None:
    if own := middleware.get("redirectScheme"):
        return [r"^\w+", own.get("scheme", "")]
    if own := middleware.get("redirectRegex"):
        return [own.get("regex", ""), own.get("replacement", "")]
    return None
