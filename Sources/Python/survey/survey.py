"""Runs the readers that a request asks for, and gives what they have found as JSON."""

import importlib
import json
import os
import threading

from place import KUBERNETES, Json, Place
from rows import DATABASE_KINDS

FILE_KINDS = ("folder", "volume", "file", "repository", "database")
# By the names of SurveyRequest.Reader: the function, the kinds of item that it finds, and their place if it is fixed.
READERS = {
    "units": ("system.read_units", ("unit", "timer"), None),
    "cron": ("system.read_cron", ("crontab", "cron job"), None),
    "ports": ("system.read_ports", ("port",), None),
    "containers": ("system.read_containers", ("container",), None),
    "firewall": ("firewall.read", ("firewall",), None),
    "kubernetes": ("kubernetes.read", (), KUBERNETES),
    "pods": ("kubernetes.read_pods", (), KUBERNETES),
    "vault": ("vault.read", (), "vault"),
    "postgres": ("postgres.read", DATABASE_KINDS, None),
    "mariadb": ("mariadb.read", DATABASE_KINDS, None),
    "redis": ("redis.read", ("server", "keyspace"), None),
    "etcd": ("etcd.read", ("server", "keyspace"), None),
    "programs": ("dumps.read", ("server", "dump"), None),
    "folders": ("roots.read_data", FILE_KINDS, None),
    "claims": ("roots.read_claims", FILE_KINDS, KUBERNETES),
    "sqlite": ("sqlite.read", ("database",), None),
    "files": ("lasting.read", FILE_KINDS, None),
    "mounts": ("views.read", (), None),
    "traces": ("roots.read_traces", FILE_KINDS, None),
    "logins": ("logins.read", (), None),
    "leaks": ("leaks.read_machine", (), None),
    "leaksInCluster": ("leaks.read_cluster", (), None),
}
# These mostly wait for another program. The others share the room for rows and files, so their order must be fixed.
INDEPENDENT = ("units", "ports", "firewall", "kubernetes", "vault", "logins", "leaksInCluster")


def read(place: Place, name: str) -> None:
    reader, kinds, home = READERS[name]
    module, function = reader.split(".")
    with place.reading(name, *kinds, place=home):
        getattr(importlib.import_module(module), function)(place)


def answer(line: bytes) -> bytes:
    os.chdir("/")
    request: Json = json.loads(line)
    place = Place(request)
    threads = [threading.Thread(target=read, args=(place, name)) for name in request["readers"] if name in INDEPENDENT]
    for thread in threads:
        thread.start()
    for name in request["readers"]:
        if name not in INDEPENDENT:
            read(place, name)
    for thread in threads:
        thread.join()
    place.memory.save()
    return json.dumps(place.survey, separators=(",", ":")).encode() + b"\n"
