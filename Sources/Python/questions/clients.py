"""The second step, on the operator's side: asks each port what a client gets."""

from collections.abc import Callable

import chains
import connections
import keys
import mysql_login
import name_server
import pages
import postgres_login
import protocols
import redis_login
import smtp
import variables
import vault_roles
import ways_in
import web
import web_sites
from asking import Asking, Port, in_parallel

# The questions for each protocol, with the kind of their answers.
QUESTIONS: dict[str, list[tuple[str, Callable[[Asking, Port], None]]]] = {
    "dns": [("name", name_server.ask)],
    "smtp": [("recipient", smtp.ask_recipients), ("stranger", smtp.ask_relay)],
    "postgres": [("stranger", postgres_login.ask)],
    "mysql": [("stranger", mysql_login.ask)],
    "redis": [("stranger", redis_login.ask)],
}


def reachable_ports(asking: Asking, urls: list[tuple[str, str]]) -> list[Port]:
    """Tries all that listen now or did so in the base. A port that is only forwarded is known from its address."""
    listening = {Port(machine, int(number)) for machine, view in asking.views.items() for number in view["listeners"]}
    forwarded = {web.port_of(machine, url) for machine, url in urls}
    probed = {web.port_of(machine, url) for machine, url in urls if url in asking.request["urls"]}
    chosen = asking.questions("used", lambda: connections.used_by(connections.OPERATOR, asking) | probed)
    used = set(map(Port._make, chosen))
    known = set(map(Port._make, asking.questions("ports", lambda: listening | forwarded | used)))

    def is_reached(port: Port) -> bool:
        name = f"port {port.number}"
        # Behind a firewall, trying these would only wait.
        if asking.listener(port).get("isLocal") and port not in used:
            asking.answer("port", port, name, "silent", "no answer, since it listens only locally", matters=False)
            return False
        return connections.reach(asking, port, name, is_used=port in used)

    ports = sorted(port for port in known | listening if port.machine in asking.views)
    return [port for port, is_open in zip(ports, in_parallel(is_reached, ports), strict=True) if is_open]


def protocols_of(asking: Asking, reachable: list[Port]) -> dict[Port, str]:
    """A port of the base is asked in the same protocol, also if it has closed."""
    spoken = {Port(*port): protocol for port, protocol in asking.chosen.get("protocols", [])}
    new = [port for port in reachable if port not in spoken]
    spoken |= dict(zip(new, in_parallel(lambda port: protocols.of(asking, port), new), strict=True))
    # A name server may listen only for UDP.
    for port in (Port(machine, connections.DNS) for machine in asking.views):
        if asking.listener(port).get("isLocal") is False:
            spoken[port] = "dns"
    asking.questions("protocols", spoken.items)
    return {port: protocol for port, protocol in spoken.items() if port.machine in asking.views}


def ask(asking: Asking) -> None:
    in_cluster = web_sites.of_cluster(asking) if asking.is_first else []
    urls = web_sites.of_probes(asking) + in_cluster if asking.is_first else []
    spoken = protocols_of(asking, reachable_ports(asking, urls))
    entrances = asking.questions("entrances", lambda: web_sites.entrances(asking, spoken, urls))
    routed = asking.questions("paths of routes", lambda: web_sites.paths_of_routes(asking, entrances, in_cluster))

    def ask_port(port: Port) -> None:
        for kind, question in QUESTIONS.get(spoken[port], []):
            with asking.trying(kind, port.machine):
                question(asking, port)

    in_parallel(ask_port, spoken)
    with asking.trying("page"):
        pages.ask(asking, entrances, routed)
    with asking.trying("route"):
        ways_in.ask_each_traefik(asking, spoken)
    with asking.trying("certificate"):
        chains.ask(asking, spoken, entrances)
    with asking.trying("role", "vault"):
        vault_roles.ask(asking)
    with asking.trying("key"):
        keys.ask(asking)
    if asking.request["asksForKeys"]:
        with asking.trying("variable"):
            variables.ask(asking)
