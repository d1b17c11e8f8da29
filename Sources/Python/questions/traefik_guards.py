"""Asks Traefik's API which middlewares guard each request, now and in the base.

No status shows them: a stand-in lets all requests pass, and a list of addresses may trust the lab's network.
The base cannot be asked about a route that only the change has, so all its routes are kept. No app gets a request.
"""

import contextlib
import functools
import http.client
import json
import re
from collections import defaultdict
from collections.abc import Iterator
from typing import NamedTuple
from urllib.parse import urlsplit

import traefik_rules as rules
import web
import web_sites
from asking import Asking, Json, Port
from traefik_rules import Request

# The request header that each stand-in sets, also that of a plugin.
STAND_IN = "X-Stand-In"
# A real middleware counts by what it does, so it may get another name.
LOGINS = {"basicAuth", "digestAuth", "forwardAuth"}
LISTS_OF_ADDRESSES = {"ipAllowList", "ipWhiteList"}


class Route(NamedTuple):
    router: str
    scheme: str
    port: int
    rule: str
    # That of each parent router, and then its own.
    priority: list[int]
    guards: list[str]
    # The real guards by their names. One of them may take the place of the stand-in with its name.
    named: list[str]
    # The names of its service in Traefik, and of each Service of Kubernetes that has the same pods.
    app: list[str]
    # Pairs of a regular expression and its replacement.
    redirects: list[list[str]]

    def url(self, request: Request) -> str:
        port = "" if self.port == web.USUAL_PORTS[self.scheme] else f":{self.port}"
        return f"{self.scheme}://{request.host}{port}{request.path}"

    def sends_away(self, request: Request) -> bool:
        url = self.url(request)
        for pattern, replacement in self.redirects:
            with contextlib.suppress(re.error, IndexError):
                if re.sub(pattern, re.sub(r"\$\{?(\w+)\}?", r"\\g<\1>", replacement), url) != url:
                    return True
        return False

    def shares_app(self, other: "Route") -> bool:
        return not set(self.app).isdisjoint(other.app)


def api(asking: Asking, port: Port, path: str) -> str | None:
    with contextlib.closing(http.client.HTTPConnection(port.machine)) as client:
        client.sock = asking.connect(port, 10)
        client.request("GET", f"/api/{path}")
        with client.getresponse() as response:
            is_api = response.status == 200 and "json" in response.getheader("Content-Type", "")
            return response.read().decode() if is_api else None


def services_by_endpoint() -> dict[str, list[str]]:
    found = defaultdict(list)
    for item in web_sites.objects("endpointslices"):
        name = f"{item['metadata']['namespace']}/{item['metadata'].get('labels', {}).get('kubernetes.io/service-name')}"
        for address in (address for endpoint in item.get("endpoints") or [] for address in endpoint["addresses"]):
            for port in item.get("ports") or []:
                found[f"{address}:{port.get('port')}"].append(f"{name}:{port.get('port')}")
    return found


def qualified(name: str, user: str) -> str:
    """A name without a provider has that of its user."""
    return name if "@" in name else f"{name}@{user.partition('@')[2]}"


class Settings:
    """What Traefik has made of all its providers."""

    def __init__(self, asking: Asking, port: Port) -> None:
        self.all = json.loads(api(asking, port, "rawdata") or "")
        self.addresses = {one["name"]: one["address"] for one in json.loads(api(asking, port, "entrypoints") or "")}
        self.services_by_endpoint = services_by_endpoint()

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

    def routes_of(self, line: list[str]) -> Iterator[Route]:
        routers = [self.all["routers"][name] for name in line]
        services = self.reached("services", [routers[-1]["service"]], line[-1])
        middlewares: Json = {}
        for name, user in [*zip(line, routers, strict=True), *services.items()]:
            middlewares |= self.reached("middlewares", user.get("middlewares", []), name)
        real = {name: deed for name, one in middlewares.items() if (deed := deed_of(one))}
        guards = [*real.values(), *(f"middleware {name}" for name in middlewares if self.is_stand_in(name))]
        # The lab makes TLS options for each name in stand-ins.yml, and they may ask for a client's certificate.
        if (options := routers[0].get("tls", {}).get("options")) and self.is_stand_in(qualified(options, line[0])):
            guards.append(f"TLS options {qualified(options, line[0])}")
        servers = [one for own in services.values() for one in own.get("loadBalancer", {}).get("servers", [])]
        pods = [self.services_by_endpoint.get(urlsplit(one.get("url", "")).netloc, []) for one in servers]
        for entry_point in routers[0].get("using", []):
            yield Route(
                router=line[-1],
                scheme="https" if "tls" in routers[0] else "http",
                port=int(re.findall(r":(\d+)", self.addresses[entry_point])[-1]),
                rule=" && ".join(f"({router['rule']})" for router in routers),
                priority=[router.get("priority") or len(router["rule"]) for router in routers],
                guards=guards,
                named=[f"middleware {name}" for name in real],
                app=[*services, *(name for names in pods for name in names)],
                redirects=list(filter(None, map(redirect_of, middlewares.values()))),
            )

    def routes(self) -> Iterator[Route]:
        routers = self.all.get("routers", {})
        for name in routers:
            if "service" in routers[name] and routers[name].get("status") != "disabled":
                for line in self.lines(name):
                    yield from self.routes_of(line) if routers[line[0]].get("status") != "disabled" else ()


def deed_of(middleware: Json) -> str | None:
    for kind in middleware.keys() & LISTS_OF_ADDRESSES:
        if "0.0.0.0/0" not in middleware[kind].get("sourceRange", []):
            return "a list of allowed addresses"
    return "a login" if middleware.keys() & LOGINS else None


def redirect_of(middleware: Json) -> list[str] | None:
    if own := middleware.get("redirectScheme"):
        return [r"^\w+", own.get("scheme", "")]
    if own := middleware.get("redirectRegex"):
        return [own.get("regex", ""), own.get("replacement", "")]
    return None


class Table:
    def __init__(self, routes: list[Route]) -> None:
        self.routes = routes
        self.hosts = {page.host for route in routes for page in rules.front_pages(route.rule)}
        self.of_host = functools.cache(lambda host: [route for route in routes if rules.serves(route.rule, host)])

    def taking(self, request: Request, scheme: str, port: int) -> list[Route]:
        """The routes that lead a request to an app. There are several only if they have the same priority."""
        here = (route for route in self.of_host(request.host) if (route.scheme, route.port) == (scheme, port))
        matching = [route for route in here if rules.matches(route.rule, request)]
        highest = max((route.priority for route in matching), default=None)
        return [route for route in matching if route.priority == highest and not route.sends_away(request)]

    def guards(self, request: Request, route: Route) -> set[str]:
        """What has guarded a request that `route` takes now: at its address, and on the other ways to the same app."""
        same = self.taking(request, route.scheme, route.port)
        if any(map(route.shares_app, same)):
            return common_guards(same)
        ways = [
            (way, request._replace(host=page.host))
            for way in filter(route.shares_app, self.routes)
            for page in rules.front_pages(way.rule)
        ]
        with_path = [way for way, there in ways if way in self.taking(there, way.scheme, way.port)]
        with_any_path = [way for way, there in ways if not way.sends_away(there)]
        return common_guards(same) | common_guards(with_path or with_any_path)


def common_guards(routes: list[Route]) -> set[str]:
    return {guard for route in routes for guard in route.guards if all(guard in one.guards for one in routes)}


def guarded(base: Table, now: Table) -> Iterator[tuple[Request, Route, set[str]]]:
    """The requests that the base has guarded, each with the route that takes it now, and the base's guards."""
    for host in sorted(base.hosts | now.hosts):
        present = now.of_host(host)
        to_same_apps = [old for old in base.routes if any(map(old.shares_app, present))]
        entrances = sorted({(route.scheme, route.port) for route in present})
        for request in rules.requests_to(host, {route.rule for route in present + base.of_host(host) + to_same_apps}):
            for route in (route for entrance in entrances for route in now.taking(request, *entrance)):
                if guards := base.guards(request, route):
                    yield request, route, guards


def ask_one(asking: Asking, port: Port) -> None:
    routes = list(Settings(asking, port).routes())
    base = Table(list(map(Route._make, asking.questions(f"routes of {port.machine}", lambda: routes))))
    reported = set()
    for request, route, guards in guarded(base, Table(routes)):
        # The plainest request stands for all that take the same way.
        if (way := (route.router, route.port, request.host, *sorted(guards))) not in reported:
            reported.add(way)
            name = " with ".join([f"route {route.url(request)}", *sorted(request.others)])
            present = route.guards + route.named
            asking.answer("route", port.machine, name, "works", grants=present, earlierGuards=sorted(guards))


def ask(asking: Asking, spoken: dict[Port, str]) -> None:
    def is_api(port: Port) -> bool:
        is_traefik = spoken[port] in web_sites.SCHEMES and "traefik" in asking.listener(port).get("service", "")
        return is_traefik and '"routers"' in (api(asking, port, "overview") or "")

    for port in map(Port._make, asking.questions("APIs of Traefik", lambda: filter(is_api, spoken))):
        if port.machine in asking.views:
            ask_one(asking, port)
