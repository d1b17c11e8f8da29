"""Finds pages whose pods give different answers."""

from collections.abc import Iterator

from . import ingress
from .kube import Kube, Object
from .routers import Routers

TOO_MANY_REQUESTS = 429


def faults(kube: Kube, routers: Routers) -> Iterator[Object]:
    for host, path in ingress.requests(kube):
        count = routers.most_servers(host) if path.startswith("/") else 0
        # Traefik takes the pods in turn.
        statuses = [ingress.status(host, path) for _ in range(count)] if count > 1 else []
        if len(seen := sorted({one for one in statuses if one and one != TOO_MANY_REQUESTS})) > 1:
            yield {"differingPods": {"page": host + path, "statuses": seen}}
