"""Finds pages whose pods give different answers."""

from . import ingress
from .kube import Kube
from .routers import Routers

TOO_MANY_REQUESTS = 429


def faults(kube: Kube, routers: Routers) -> dict[str, str]:
    found = {}
    for host, path in ingress.requests(kube):
        count = routers.most_servers(host) if path.startswith("/") else 0
        # Traefik takes the pods in turn.
        statuses = [ingress.status(host, path) for _ in range(count)] if count > 1 else []
        if len(seen := sorted({str(one) for one in statuses if one not in (None, TOO_MANY_REQUESTS)})) > 1:
            found[f"pods of {host}{path}"] = f"{host}{path} answers {' and '.join(seen)} in turn, so its pods differ"
    return found
