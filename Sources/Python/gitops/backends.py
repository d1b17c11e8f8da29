"""Finds Services of which only some pods take connections. One request to such a Service succeeds by chance."""

import json
import shlex
from collections.abc import Iterator

from .kube import Object, dig, name_of
from .project import run

Address = tuple[str, int]

#: Runs on the node, since only nodes reach pods. A pod that is slow to answer is left to the other checks.
CONNECT = """
import json, socket, sys

def refuses(address):
    try:
        socket.create_connection(tuple(address), 1).close()
    except OSError as error:
        return isinstance(error, ConnectionRefusedError)
    return False

print(json.dumps(list(filter(refuses, json.load(sys.stdin)))))
"""


def refusing(addresses: list[Address]) -> set[Address]:
    answer = run("ssh", "pi1", f"python3 -IS -c {shlex.quote(CONNECT)}", input=json.dumps(addresses))
    return {(host, port) for host, port in json.loads(answer)}


def is_backend(pod: Object, service: Object) -> bool:
    metadata, conditions = pod["metadata"], pod["status"].get("conditions", [])
    is_ready = any((one["type"], one["status"]) == ("Ready", "True") for one in conditions)
    is_selected = service["spec"]["selector"].items() <= metadata.get("labels", {}).items()
    is_near = metadata["namespace"] == service["metadata"]["namespace"]
    return is_near and is_selected and is_ready and not metadata.get("deletionTimestamp")


def number(pod: Object, port: int | str) -> int | None:
    """A pod that lacks a named port gets no connections for it."""
    declared = (one for container in pod["spec"]["containers"] for one in container.get("ports", []))
    return (
        port
        if isinstance(port, int)
        else next((one["containerPort"] for one in declared if one.get("name") == port), None)
    )


def shared_ports(services: list[Object], pods: list[Object]) -> Iterator[tuple[str, int, dict[str, Address]]]:
    """Each port that has several pods, with their addresses. The endpoints would be a moment behind the pods."""
    for service in services:
        # The clients of a headless Service choose their pod.
        if not dig(service, "spec", "selector") or service["spec"].get("clusterIP") == "None":
            continue
        selected = [pod for pod in pods if is_backend(pod, service)]
        for port in (one for one in service["spec"].get("ports", []) if one.get("protocol", "TCP") == "TCP"):
            targets = ((pod, number(pod, port["targetPort"])) for pod in selected)
            addresses = {pod["metadata"]["name"]: (pod["status"]["podIP"], at) for pod, at in targets if at}
            if len(addresses) > 1:
                yield name_of(service), port["port"], addresses


def faults(services: list[Object], pods: list[Object]) -> Iterator[Object]:
    ports = list(shared_ports(services, pods))
    refused = refusing([one for *_, addresses in ports for one in addresses.values()]) if ports else set()
    for service, port, addresses in ports:
        closed = sorted(pod for pod, address in addresses.items() if address in refused)
        if 0 < len(closed) < len(addresses):
            yield {"refusingPods": {"service": service, "port": port, "count": len(addresses), "refusing": closed}}
