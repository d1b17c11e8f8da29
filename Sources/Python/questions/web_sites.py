"""Finds the addresses at which a visitor enters the lab's sites."""

import json
import re
import subprocess
from collections.abc import Iterator
from urllib.parse import urlsplit

import cluster_api
import protocols
import traefik_rules
import web
from asking import TOO_LATE, Asking, Json, Port, in_parallel

SCHEMES = {"http": "http", "tls": "https"}
MOST_OF_A_PORT = 60
MATCHER = "traefik.ingress.kubernetes.io/router.pathmatcher"


def objects(kind: str) -> list[Json]:
    """None if the lab has no cluster, or the cluster has no such kind."""
    if not (kubectl := cluster_api.find_kubectl()):
        return []
    command = [*kubectl, "get", kind, "--all-namespaces", "--output=json", "--request-timeout=20s"]
    listed = subprocess.run(command, capture_output=True, text=True)
    if "doesn't have a resource type" in listed.stderr:
        return []
    listed.check_returncode()
    return list(json.loads(listed.stdout)["items"])


def of_ingresses() -> Iterator[tuple[str, str]]:
    for ingress in objects("ingresses"):
        has_patterns = ingress["metadata"].get("annotations", {}).get(MATCHER) == "PathRegexp"
        for rule in ingress["spec"].get("rules", []):
            host = rule.get("host", traefik_rules.ANY_HOST).replace("*", "www")
            for path in (route.get("path", "/") for route in rule.get("http", {}).get("paths", [])):
                matching = traefik_rules.examples(path) if has_patterns else []
                # Other controllers take regular expressions too.
                yield host, traefik_rules.as_path(matching[0] if matching else re.split(r"[^\w/.-]", path)[0])


def of_ingress_routes() -> Iterator[tuple[str, str]]:
    for item in objects("ingressroutes.traefik.io") + objects("ingressroutes.traefik.containo.us"):
        for route in item["spec"].get("routes", []):
            pages = traefik_rules.front_pages(route.get("match", ""))
            yield from ((page.host, page.path) for page in pages if re.fullmatch(r"[\w.-]+", page.host))


def of_probes(asking: Asking) -> list[tuple[str, str]]:
    """Each address with its machine."""
    names: dict[str | None, str] = asking.request["names"]
    return [(names[host], url) for url in asking.request["urls"] if (host := urlsplit(url).hostname) in names]


def of_cluster(asking: Asking) -> list[tuple[str, str]]:
    """The address of each route, with its machine. An unknown host may be on any machine."""
    names: dict[str, str] = asking.request["names"]
    found = []
    for pages in of_ingresses, of_ingress_routes:
        with asking.trying("page", "kubernetes"):
            for host, path in pages():
                machines = [names[host]] if host in names else list(asking.views)
                found += [(machine, f"{scheme}://{host}{path}") for scheme in SCHEMES.values() for machine in machines]
    return found


def of_port(asking: Asking, port: Port, scheme: str, urls: list[tuple[str, str]]) -> list[tuple[str, str]]:
    """A site that has several names is followed under the first of them."""
    listener = asking.listener(port)
    own = [
        web.normal(url) for machine, url in urls if web.port_of(machine, url) == port and url.startswith(f"{scheme}:")
    ]
    aliases = [name for name, machine in sorted(asking.request["names"].items()) if machine == port.machine]
    declared = [*(urlsplit(url).hostname for url in own), *listener.get("sites", [])]
    most = max(MOST_OF_A_PORT, len(own))
    seen = set()
    for name in dict.fromkeys([*declared, port.machine, *(one for one in aliases if not one[0].isdigit())]):
        root = web.normal(f"{scheme}://{name}:{port.number}/")
        page = web.get(asking, port.machine, root)
        look = (page.said, *(urlsplit(link).path for link in page.links))
        # A site that is only slow must not be forgotten. Behind TLS, another protocol may be waiting for more.
        is_slow = page.said == TOO_LATE and (scheme == "http" or name in declared)
        if (page.outcome != "silent" or is_slow) and (name in declared or look not in seen):
            seen.add(look)
            own += [root, *(root + path.lstrip("/") for path in listener.get("paths", []))]
    return [(port.machine, url) for url in dict.fromkeys(own)][:most]


def entrances(asking: Asking, spoken: dict[Port, str], urls: list[tuple[str, str]]) -> list[tuple[str, str]]:
    """Each with its machine. An address that several machines serve is asked on the first one."""

    def of_each_scheme(port: Port) -> list[tuple[str, str]]:
        has_both = spoken[port] == "tls" and protocols.also_speaks_http(asking, port)
        schemes = list(SCHEMES.values()) if has_both else [SCHEMES[spoken[port]]]
        return [page for scheme in schemes for page in of_port(asking, port, scheme, urls)]

    ports = [port for port, protocol in sorted(spoken.items()) if protocol in SCHEMES]
    machines: dict[str, str] = {}
    for found in in_parallel(of_each_scheme, ports):
        for machine, url in found:
            machines.setdefault(url, machine)
    return [(machine, url) for url, machine in machines.items()]


def paths_of_routes(asking: Asking, found: list[tuple[str, str]], in_cluster: list[tuple[str, str]]) -> list[str]:
    """Those entrances that the cluster or a web server's settings name. A probe's page may move with its probe."""
    named = {web.normal(url) for _, url in in_cluster}
    return [
        url
        for machine, url in found
        if url in named or urlsplit(url).path in asking.listener(web.port_of(machine, url)).get("paths", [])
    ]
