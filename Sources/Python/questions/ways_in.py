"""Asks who gets each request that enters the cluster, and what guards it.

The base cannot be asked about a way that only the change has, so all its ways are kept.
"""

import pages
import traefik_rules
import web
import web_sites
from asking import Asking, Port, in_parallel
from backends import Backends, joined
from shown_values import Values
from traefik_routes import Settings, api
from ways import Way, Ways, compared

API_OF_THE_BUILT_IN_CLUSTER = Port("pi1", 18080)


def read(asking: Asking, port: Port) -> Ways:
    backends = Backends()
    traefik = Settings(asking, port, backends)
    routes = list(traefik.routes())
    ports = [*backends.ports_of_services(), *backends.ports_of_pods(), *traefik.ports_of_tcp()]
    # The routes may have kept their names for an app that has moved to another port of its pods.
    ports = [one._replace(app=joined("", [one, *filter(one.shares_app, routes)]).app) for one in ports]
    return Ways(routes + ports, backends.images)


def ask_one(asking: Asking, port: Port) -> Ways:
    now = read(asking, port)
    ways = asking.questions(f"ways into {port.machine}", lambda: now.all)
    images = asking.questions(f"images behind {port.machine}", now.images.items)
    for found in compared(Ways(map(Way._make, ways), dict(images)), now):
        asking.answer("route", port.machine, **found._asdict())
    return now


def ask_each_traefik(asking: Asking, spoken: dict[Port, str]) -> None:
    def is_api(port: Port) -> bool:
        is_traefik = spoken[port] in web_sites.SCHEMES and "traefik" in asking.listener(port).get("service", "")
        return is_traefik and '"routers"' in (api(asking, port, "overview") or "")

    for port in map(Port._make, asking.questions("APIs of Traefik", lambda: filter(is_api, spoken))):
        if port.machine in asking.views:
            ask_one(asking, port)


def ask(asking: Asking) -> None:
    """The only step for `drillctl watch`. An app's own login is no middleware, so each route's first page is asked."""
    port = API_OF_THE_BUILT_IN_CLUSTER
    routes = [route for route in ask_one(asking, port).routes if route.workloads]
    present = sorted({route.url(page) for route in routes for page in traefik_rules.front_pages(route.rule)})
    urls = sorted({*present, *asking.questions("first pages", lambda: present)})
    found = in_parallel(lambda url: web.get(asking, port.machine, web.normal(url)), urls, most=4)
    pages.Site(asking, port.machine, "", Values([])).report(dict(zip(urls, found, strict=True)), present)
