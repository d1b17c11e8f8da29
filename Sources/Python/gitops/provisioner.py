"""Stands in for k3s's storage, its ServiceLB and the mount of `coredns-custom`.

It runs on pi1. After any error it ends, and systemd starts it again.
"""

import os
import subprocess
import threading
import traceback
from collections.abc import Callable

from . import coredns, volumes
from .kube import NODE, Kube, Object, dig, path_of

NODE_PORTS = {22, 80, 443, 6443, 8200, 10250, 18080, 18200}


def address_of(service: Object) -> str | None:
    return next((one.get("ip") for one in dig(service, "status", "loadBalancer", "ingress") or []), None)


def free_address(service: Object, services: list[Object]) -> str:
    """The node's own address, or a further one if a port of the Service is taken there."""
    taken = {(address_of(other), port["port"]) for other in services for port in other["spec"].get("ports", [])}
    taken |= {(NODE, port) for port in NODE_PORTS}
    addresses = [NODE] + [f"10.77.0.{number}" for number in range(100, 200)]
    return next(ip for ip in addresses if all((ip, port["port"]) not in taken for port in service["spec"]["ports"]))


def provide_address(service: Object) -> None:
    if service["spec"].get("type") != "LoadBalancer":
        return
    kube = Kube()
    others = [other for other in kube.all("v1", "Service") if path_of(other) != path_of(service)]
    address = address_of(service) or free_address(service, others)
    if address != NODE:
        subprocess.run(["ip", "address", "replace", f"{address}/32", "dev", "lo"], check=True)
    kube.patch(service, {"status": {"loadBalancer": {"ingress": [{"ip": address}]}}}, "/status")


def serve(kind: tuple[str, str], handle: Callable[[Object], None], with_deleted: bool = False) -> None:
    try:
        while True:
            for item in Kube(timeout=None).watch(*kind, with_deleted):
                handle(item)
    except Exception:
        traceback.print_exc()
        os._exit(1)


def provide_dns(config_map: Object) -> None:
    if path_of(config_map) == path_of(coredns.CUSTOM):
        coredns.reconcile(Kube())


def main() -> None:
    # The ConfigMap may have been deleted meanwhile.
    coredns.reconcile(Kube())
    threading.Thread(target=serve, args=(("v1", "ConfigMap"), provide_dns, True), daemon=True).start()
    changed = threading.Event()
    threading.Thread(target=serve, args=(("v1", "Service"), provide_address), daemon=True).start()
    for kind in (volumes.CLAIM, volumes.VOLUME, volumes.CLASS):
        threading.Thread(target=serve, args=(kind, lambda _: changed.set()), daemon=True).start()
    while changed.wait():
        changed.clear()
        volumes.reconcile(Kube())


if __name__ == "__main__":
    main()
