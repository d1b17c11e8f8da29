"""The ways into a cluster, each with the workload that answers and the guards on the way, and how two clusters differ.

No status shows all of that: a stand-in lets every request pass, a list of addresses may trust the lab's network, and
another app may answer with 200 too.
"""

import contextlib
import functools
import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

import address_lists
import traefik_rules as rules
import web
from traefik_rules import Request

A_LIST = "a list of allowed addresses"


class Way(NamedTuple):
    """A route of Traefik; or, without a rule, a port that leads each request to one app."""

    name: str
    # The names of its service in Traefik, and of each Service and workload with the same pods, with their port.
    app: list[str]
    # Those that answer, as `NAMESPACE/NAME`; empty if it leads to no pod.
    workloads: list[str]
    # The networks that may use it.
    clients: list[str] = address_lists.EVERYONE
    guards: list[str] = []
    # The real guards by their names. One of them may take the place of the stand-in with its name.
    named: list[str] = []
    scheme: str = ""
    port: int = 0
    rule: str = ""
    # That of each parent router, and then its own.
    priority: list[int] = []
    # Pairs of a regular expression and its replacement.
    redirects: list[list[str]] = []

    def url(self, request: Request) -> str:
        port = "" if self.port == web.USUAL_PORTS[self.scheme] else f":{self.port}"
        return f"{self.scheme}://{request.host}{port}{request.path}"

    def title(self, request: Request) -> str:
        return " with ".join([self.url(request), *sorted(request.others)])

    def sends_away(self, request: Request) -> bool:
        url = self.url(request)
        for pattern, replacement in self.redirects:
            with contextlib.suppress(re.error, IndexError):
                if re.sub(pattern, re.sub(r"\$\{?(\w+)\}?", r"\\g<\1>", replacement), url) != url:
                    return True
        return False

    def shares_app(self, other: "Way") -> bool:
        return not set(self.app).isdisjoint(other.app)

    def has_other_workload(self, other: "Way") -> bool:
        return bool(self.workloads and other.workloads) and set(self.workloads).isdisjoint(other.workloads)


class Protection(NamedTuple):
    """What a request has to pass."""

    guards: set[str]
    clients: list[str]

    @staticmethod
    def on_any_of(ways: list[Way]) -> "Protection":
        """A stranger takes the easiest way."""
        guards = {guard for way in ways for guard in way.guards if all(guard in one.guards for one in ways)}
        return Protection(guards, [one for way in ways for one in way.clients] if ways else address_lists.EVERYONE)

    def joined(self, other: "Protection") -> "Protection":
        return Protection(self.guards | other.guards, address_lists.passing_all([self.clients, other.clients]))

    def lost_on(self, way: Way) -> list[str]:
        is_open = way.clients == address_lists.EVERYONE and address_lists.newly_admitted(self.clients, way.clients)
        return sorted(self.guards - {*way.guards, *way.named}) + [A_LIST] * bool(is_open)


class Ways:
    """All ways into one cluster. `images` has the images of each workload, without their tags."""

    def __init__(self, ways: Iterable[Way], images: dict[str, list[str]]) -> None:
        self.all, self.images = list(ways), images
        self.routes = [way for way in self.all if way.rule]
        self.ports = [way for way in self.all if not way.rule]
        self.hosts = {page.host for route in self.routes for page in rules.front_pages(route.rule)}
        self.of_host = functools.cache(lambda host: [one for one in self.routes if rules.serves(one.rule, host)])

    def with_names_of(self, base: "Ways") -> "Ways":
        """A new workload also counts under the name of each that is gone and had one of its images."""
        gone = {name: set(images) for name, images in base.images.items() if name not in self.images}

        def with_old_names(way: Way) -> Way:
            new = [name for name in way.workloads if name not in base.images]
            renames = [(old, name) for name in new for old in gone if gone[old].intersection(self.images[name])]
            app = [one.replace(name, old, 1) for old, name in renames for one in way.app if one.startswith(f"{name}:")]
            return way._replace(app=way.app + app, workloads=way.workloads + [old for old, _ in renames])

        return Ways(map(with_old_names, self.all), self.images)

    def taking(self, request: Request, scheme: str, port: int) -> list[Way]:
        """The routes that lead a request to an app. There are several only if they have the same priority."""
        here = (route for route in self.of_host(request.host) if (route.scheme, route.port) == (scheme, port))
        matching = [route for route in here if rules.matches(route.rule, request)]
        highest = max((route.priority for route in matching), default=None)
        return [route for route in matching if route.priority == highest and not route.sends_away(request)]

    def protection(self, request: Request, way: Way) -> Protection:
        """What guards a request that `way` takes: at its address, and on the other routes to the same app."""
        same = self.taking(request, way.scheme, way.port)
        if any(map(way.shares_app, same)):
            return Protection.on_any_of(same)
        others = [
            (route, request._replace(host=page.host))
            for route in filter(way.shares_app, self.routes)
            for page in rules.front_pages(route.rule)
        ]
        with_path = [route for route, there in others if route in self.taking(there, route.scheme, route.port)]
        with_any_path = [route for route, there in others if not route.sends_away(there)]
        return Protection.on_any_of(same).joined(Protection.on_any_of(with_path or with_any_path))

    def pages_behind(self, port: Way) -> Iterator[tuple[str, Protection]]:
        """The pages of the app that a port leads to, each with what guards it on the routes."""
        for route in filter(port.shares_app, self.routes):
            for request in rules.requests_to(rules.front_pages(route.rule)[0].host, [route.rule]):
                if route in self.taking(request, route.scheme, route.port):
                    yield route.title(request), self.protection(request, port)


class Finding(NamedTuple):
    """The fields of an Answer about one way."""

    name: str
    outcome: str = "works"
    # How it differs from the base; None if it does not, or has only lost guards.
    difference: str | None = None
    matters: bool = True
    grants: list[str] = []
    earlierGuards: list[str] | None = None


def requests(base: Ways, now: Ways) -> Iterator[tuple[Request, list[Way]]]:
    """Requests that tell all routes apart, the plainest first, each with the routes that take it now."""
    for host in sorted(base.hosts | now.hosts):
        present = now.of_host(host)
        to_same_apps = [old for old in base.routes if any(map(old.shares_app, present))]
        entrances = sorted({(route.scheme, route.port) for route in present})
        for request in rules.requests_to(host, {route.rule for route in present + base.of_host(host) + to_same_apps}):
            yield from ((request, taking) for entrance in entrances if (taking := now.taking(request, *entrance)))


def of_guards(name: str, route: Way, had: Protection) -> Finding | None:
    has_list = bool(address_lists.newly_admitted(had.clients, address_lists.EVERYONE))
    if not had.guards and not has_list:
        return None
    earlier = sorted(had.guards) + [A_LIST] * has_list
    kept = [guard for guard in earlier if guard not in had.lost_on(route)]
    found = Finding(name, grants=kept, earlierGuards=earlier)
    if A_LIST in kept and (new := address_lists.newly_admitted(had.clients, route.clients)):
        words = f"now lets in {', '.join(new)}, unlike in the base"
        return found._replace(difference=words, matters=address_lists.admits_strangers(had.clients, route.clients))
    return found


def of_apps(name: str, taking: list[Way], earlier: list[Way], is_old_host: bool) -> Finding | None:
    """A route for any host has taken a new host's requests too, and was not meant to keep them."""

    def names(ways: list[Way]) -> str:
        return " and ".join(sorted({way.workloads[0] for way in ways if way.workloads}))

    newcomers = [way for way in taking if all(map(way.has_other_workload, earlier))]
    if any(one.has_other_workload(other) for one in newcomers for other in taking):
        return Finding(name, "broken", f"has equal routes to {names(taking)}, so Traefik may choose either")
    if newcomers and earlier and is_old_host:
        return Finding(name, "broken", f"now goes to {names(newcomers)}, and went to {names(earlier)}")
    return None


def of_routes(base: Ways, now: Ways) -> Iterator[Finding]:
    reported = set()
    for request, taking in requests(base, now):
        first = taking[0]
        name, earlier = f"route {first.title(request)}", base.taking(request, first.scheme, first.port)
        found = [(route, of_guards(name, route, base.protection(request, route))) for route in taking]
        for route, one in [(first, of_apps(name, taking, earlier, request.host in base.hosts)), *found]:
            # The plainest request stands for all that fare the same.
            if one and (key := (route.name, route.port, request.host, str(one._replace(name="")))) not in reported:
                reported.add(key)
                yield one


def of_port(port: Way, base: Ways, now: Ways) -> Finding | None:
    """A port has no paths, so it serves each page of its app. What the base's ports have served, it may serve too."""
    old = list(filter(port.shares_app, base.ports))
    allowed = Protection.on_any_of(old)
    for page, had in [*base.pages_behind(port), *now.pages_behind(port)]:
        had = Protection(had.guards & allowed.guards, had.clients + allowed.clients) if old else had
        is_wide = address_lists.newly_admitted(had.clients, port.clients) and address_lists.admits_strangers(
            had.clients, port.clients
        )
        if lost := had.lost_on(port) or [A_LIST] * bool(is_wide):
            return Finding(port.name, difference=f"serves {page} without {' and '.join(lost)}")
    return None


def compared(base: Ways, now: Ways) -> Iterator[Finding]:
    now = now.with_names_of(base)
    yield from of_routes(base, now)
    yield from filter(None, (of_port(port, base, now) for port in now.ports))
