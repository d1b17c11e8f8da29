"""`routes.py PROJECT...`, as root: gives the VM a `prohibit` route to each production network of these projects.

The VM's connections leave as the Mac's own, so they reach whatever the Mac reaches. A sandbox has no way out of its
namespaces; these routes are a second barrier, which also covers what runs outside a sandbox.
"""

import json
import subprocess
import sys
from collections.abc import Iterator
from ipaddress import IPv4Network, IPv6Network, ip_network
from pathlib import Path
from typing import Any

import yaml

Network = IPv4Network | IPv6Network

# Marks the routes that are made here, so that those of a network that is no longer listed can be removed.
PROTOCOL = "177"
# These always count as production (ProdAddresses.swift).
LAB_NODES = ["192.168.1.201", "192.168.1.202", "192.168.1.203"]


def entries_of_manifest(file: Path) -> Iterator[tuple[int, str]]:
    """The line and text of each entry of `production.networks`."""
    with file.open("rb") as text:
        node = yaml.compose(text, Loader=yaml.SafeLoader)
    for key in "production", "networks":
        if node is not None and not isinstance(node, yaml.MappingNode):
            raise ValueError(f"line {node.start_mark.line + 1} begins no mapping")
        node = node and next((value for name, value in node.value if name.value == key), None)
    if node is not None:
        for entry in node.value if isinstance(node, yaml.SequenceNode) else [node]:
            yield entry.start_mark.line + 1, str(entry.value)


def entries_of_list(file: Path) -> Iterator[tuple[int, str]]:
    for number, line in enumerate(file.read_text(encoding="utf-8-sig", errors="replace").splitlines(), start=1):
        if entry := line.partition("#")[0].strip():
            yield number, entry


def read_production(projects: list[Path]) -> tuple[dict[Network, str], list[str]]:
    """Each network with the place that names it, and what could not be read."""
    networks: dict[Network, str] = {}
    errors = []
    readers = {"profile.yml": entries_of_manifest, "plays/prod-networks.txt": entries_of_list}
    for project in projects:
        if (project / "Fixtures").is_dir():
            networks |= {ip_network(node): "the built-in lab" for node in LAB_NODES}
        for profile in sorted([*project.glob("Fixtures/*/"), *project.glob("drills/*/")]):
            for name, read in readers.items():
                file = profile / name
                try:
                    entries = list(read(file)) if file.exists() else []
                except (yaml.YAMLError, ValueError) as error:
                    errors.append(f"{file}: {' '.join(str(error).split())}")
                    continue
                for line, entry in entries:
                    try:
                        networks[ip_network(entry, strict=False)] = f"{file}:{line}"
                    except ValueError:
                        errors.append(f"{file}:{line}: `{entry}` is not an IPv4 or IPv6 network")
    return networks, errors


def show_routes(*selector: str) -> Iterator[tuple[Network, dict[str, Any]]]:
    for family, default in ("-4", "0.0.0.0/0"), ("-6", "::/0"):
        text = subprocess.run(
            ["ip", "-json", family, "route", "show", *selector], stdout=subprocess.PIPE, check=True
        ).stdout
        for route in json.loads(text or "[]"):
            yield ip_network(default if route["dst"] == "default" else route["dst"]), route


def cuts_off_the_mac(network: Network, routes: list[tuple[Network, dict[str, Any]]]) -> bool:
    """Whether a route to this network would replace the default route, or win over the route to the gateway."""
    gateways = [ip_network(route["gateway"]) for _, route in routes if "gateway" in route]
    links = [link for link, route in routes if "dev" in route and "gateway" not in route]
    return network.prefixlen == 0 or any(
        link.overlaps(gateway) and network.overlaps(gateway) and network.prefixlen >= link.prefixlen
        for gateway in gateways
        for link in links
    )


def main(projects: list[Path]) -> int:
    networks, errors = read_production(projects)
    routes = list(show_routes())
    for network, place in networks.items():
        if cuts_off_the_mac(network, routes):
            print(
                f"vm: error: {place}: {network} holds the VM's own gateway, so the VM cannot reject it: "
                "list production's hosts or smaller networks",
                file=sys.stderr,
            )
            return 2
    for network in networks:
        subprocess.run(["ip", "route", "replace", "prohibit", str(network), "proto", PROTOCOL], check=True)
    # The command still runs: drillctl refuses a profile that it cannot read, and `drillctl down` must stay possible.
    for error in errors:
        print(f"vm: warning: {error}; the reject routes stay as they were for it", file=sys.stderr)
    if not errors:
        for network in {network for network, _ in show_routes("proto", PROTOCOL)} - networks.keys():
            subprocess.run(["ip", "route", "delete", "prohibit", str(network), "proto", PROTOCOL], check=True)
    return 0


if __name__ == "__main__":
    sys.exit(main([Path(project) for project in sys.argv[1:]]))
