"""Reads the ways into a cluster, each with the workload that answers and the guards on the way."""

import pages
import traefik_rules
import web
import web_sites
from asking import Asking, Port, in_parallel
from backends import Backends
from shown_values import Values
from traefik_routes import Route, Settings, api

API_OF_THE_BUILT_IN_CLUSTER = Port("pi1", 18080)


def read(asking: Asking, port: Port) -> list[Route]:
    backends = Backends()
    traefik = Settings(asking, port, backends)
    routes = list(traefik.routes())
    asking.ways[port.machine] = {
        "routes": [route.as_json() for route in routes],
        "ports": [*backends.ports_of_services(), *backends.ports_of_pods(), *traefik.ports_of_tcp()],
        "images": backends.images,
    }
    return routes


def first_pages(route: Route) -> list[str]:
    port = "" if route.port == web.USUAL_PORTS[route.scheme] else f":{route.port}"
    return [f"{route.scheme}://{host}{port}{path}" for host, path in traefik_rules.front_pages(route.rule)]


def ask_each_traefik(asking: Asking, spoken: dict[Port, str]) -> None:
    def is_api(port: Port) -> bool:
        is_traefik = spoken[port] in web_sites.SCHEMES and "traefik" in asking.listener(port).get("service", "")
        return is_traefik and '"routers"' in (api(asking, port, "overview") or "")

    for port in map(Port._make, asking.questions("APIs of Traefik", lambda: filter(is_api, spoken))):
        if port.machine in asking.views:
            read(asking, port)


def ask(asking: Asking) -> None:
    """The only step for `drillctl watch`. An app's own login is no middleware, so each route's first page is asked."""
    port = API_OF_THE_BUILT_IN_CLUSTER
    present = sorted({url for route in read(asking, port) if route.way["workloads"] for url in first_pages(route)})
    urls = sorted({*present, *asking.questions("first pages", lambda: present)})
    found = in_parallel(lambda url: web.get(asking, port.machine, web.normal(url)), urls, most=4)
    pages.Site(asking, port.machine, "", Values([])).report(dict(zip(urls, found, strict=True)), present)
