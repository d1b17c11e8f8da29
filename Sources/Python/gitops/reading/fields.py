"""Prints the fields of all objects that the project in the current folder deploys, as JSON.

Its argument is the project's settings. IgnoredFields.swift describes the output.
"""

import hashlib
import json
import re
import sys
from collections import defaultdict
from collections.abc import Iterator
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

from ..kube import Object, dig
from .tree import Application, Repositories, Tree

#: The survey names a kind of any other group with that group, as in `Middleware.traefik.io`.
BUILT_IN = re.compile(r"\w*|(rbac\.|flowcontrol\.)?\w+\.k8s\.io")


def fields(path: str, value: Any) -> Iterator[tuple[str, str]]:
    if isinstance(value, dict) and value:
        for key, inner in value.items():
            yield from fields(f"{path}.{key}" if path else str(key), inner)
    elif isinstance(value, list) and value and all(isinstance(entry, dict) for entry in value):
        for index, entry in enumerate(value):
            yield from fields(f"{path}[{index}]", entry)
    elif value is not None:
        yield path, ",".join(map(str, value)) if isinstance(value, list) else str(value)


def label(item: Object, namespace: str) -> str:
    group = str(item.get("apiVersion")).rpartition("/")[0]
    kind = item["kind"] if BUILT_IN.fullmatch(group) else f"{item['kind']}.{group}"
    return f"{kind} {item['metadata'].get('namespace') or namespace}/{item['metadata']['name']}"


def digest_of_files(application: Application) -> str:
    places = application.rendered.places
    files = sorted(file for place in places for file in [place, *place.rglob("*")] if file.is_file())
    digest = hashlib.sha256()
    for file in (file for file in files if file.suffix != ".md"):
        with file.open("rb") as content:
            hashlib.file_digest(content, lambda: digest)
    return digest.hexdigest()


def applications(top: Path, settings: Object) -> list[Application]:
    remotes = defaultdict(list, {".": list[str]()})
    for url, folder in settings["repositories"].items():
        remotes[folder].append(url)
    tree = Tree(Repositories(top, remotes, top.name))
    first = [item for root in settings["roots"] for item in tree.objects_of(top / root)]
    return list(tree.follow(first, {}).values())


def read(top: Path, settings: Object) -> dict[str, dict[str, str]]:
    found: dict[str, dict[str, str]] = {}
    for application in applications(top, settings):
        if any(fnmatchcase(application.name, pattern) for pattern in settings["skip"]):
            # The lab deploys none of its objects, so the Application stands for them.
            objects = [application.item | {"files": digest_of_files(application)}]
            namespace = settings["namespace"]
        else:
            objects, namespace = application.rendered.objects, application.namespace
        for item in objects:
            if "kind" in item and dig(item, "metadata", "name") and item["kind"] != "Secret":
                found[label(item, namespace)] = found.get(label(item, namespace), {}) | dict(fields("", item))
    return found


if __name__ == "__main__":
    json.dump(read(Path.cwd(), json.loads(sys.argv[1])), sys.stdout)
