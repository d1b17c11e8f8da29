"""Collects what is wrong with a lab's routes, Services and DNS. ClusterFault.swift describes the output."""

import http.client
import time

from . import backends, node, pages, references, routers
from .kube import Kube, Object
from .project import remembered

#: The seconds after which Traefik has read changed routes.
READING = 1
NO_ANSWER = (OSError, ValueError, http.client.HTTPException)


def age_of_routes(kube: Kube) -> float:
    """For how many seconds the routes are known to have been as they are."""
    version = routers.version(kube)
    with remembered("routes") as known:
        if known.get("version") != version:
            known.update(version=version, since=time.time())
    return max(0.0, time.time() - float(known["since"]))


def await_traefik(kube: Kube) -> None:
    """Until it has read changed routes, the old ones answer."""
    time.sleep(max(0, READING - age_of_routes(kube)))


def read(kube: Kube, pods: list[Object], with_jobs: bool) -> Object:
    traefik, services = routers.Routers.read(), kube.all("v1", "Service")
    found = [*traefik.disabled(), *routers.without_service(kube, services)]
    found += [*backends.faults(services, pods), *pages.faults(kube, traefik)]
    found += [{"refusedDNS": {"error": error}}] if (error := node.error_of_dns(kube)) else []
    found += references.stuck_jobs(kube) if with_jobs else []
    return {"all": found, "ageOfRoutes": age_of_routes(kube)}
