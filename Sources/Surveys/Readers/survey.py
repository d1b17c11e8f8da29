"""Runs the readers that a request asks for, and prints what they have found as JSON."""

import importlib
import json
import os

from place import KUBERNETES, Json, Place
from rows import DATABASE_KINDS

FILE_KINDS = ("folder", "volume", "file", "repository", "database")
# By the names of SurveyRequest.Reader: the function, the kinds of item that it finds, and their place if it is fixed.
READERS = {
    "units": ("system.read_units", ("unit", "timer"), None),
    "cron": ("system.read_cron", ("crontab", "cron job"), None),
    "ports": ("system.read_ports", ("port",), None),
    "containers": ("system.read_containers", ("container",), None),
    "kubernetes": ("kubernetes.read", ("node", "workload", "cron job", "claim", *FILE_KINDS), KUBERNETES),
    "vault": ("vault.read", ("mount", "policy", "secret"), "vault"),
    "postgres": ("postgres.read", DATABASE_KINDS, None),
    "mariadb": ("mariadb.read", DATABASE_KINDS, None),
    "folders": ("folders.read", FILE_KINDS, None),
    "claims": ("folders.read_claims", FILE_KINDS, KUBERNETES),
    "sqlite": ("sqlite.read", ("database",), None),
}


def main(request: Json) -> None:
    os.chdir("/")
    place = Place(request)
    for name in request["readers"]:
        reader, kinds, home = READERS[name]
        module, function = reader.split(".")
        with place.reading(name, *kinds, place=home):
            getattr(importlib.import_module(module), function)(place)
    print(json.dumps(place.survey, separators=(",", ":")))
