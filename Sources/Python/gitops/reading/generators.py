"""Predicts the Applications of an ApplicationSet, for the generators that need no server."""

import itertools
import json
import re
from collections import ChainMap
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from ..documents import Document, place_of
from ..kube import Failure, Object, dig
from .files import Files

Locate = Callable[[Any], Path | None]
#: A matrix multiplies its parts, so a few lines can stand for any number of Applications.
MOST_APPLICATIONS = 5_000


def flattened(value: Any, name: str = "") -> Object:
    if not isinstance(value, dict):
        return {name.lstrip("."): value}
    return {key: leaf for part, item in value.items() for key, leaf in flattened(item, f"{name}.{part}").items()}


def of_folder(path: Path) -> Object:
    names = {"path": path, "path.path": path, "path.basename": path.name}
    names["path.basenameNormalized"] = re.sub(r"[^a-z0-9.-]", "-", path.name.lower())
    for index, part in enumerate(path.parts):
        names |= {f"path[{index}]": part, f"index .path.segments {index}": part}
    return names


def matches(top: Path, entries: list[Object]) -> list[Path]:
    def found(is_excluded: bool) -> set[Path]:
        patterns = [(one.get("path") or "").strip("/") for one in entries if bool(one.get("exclude")) == is_excluded]
        return {
            path for pattern in patterns if pattern.strip(".") for path in top.glob(re.sub(r"\*\*(?!/)", "*", pattern))
        }

    return sorted(path for path in found(False) - found(True) if not path.name.startswith("."))


def limited(made: Iterator[Object]) -> list[Object]:
    if len(first := list(itertools.islice(made, MOST_APPLICATIONS + 1))) > MOST_APPLICATIONS:
        raise Failure(f"a generator makes more than the limit of {MOST_APPLICATIONS} Applications; split it")
    return first


def parameters(generator: Object, locate: Locate, files: Files) -> Iterator[Object]:
    yield from map(flattened, dig(generator, "list", "elements") or [])
    if "clusters" in generator:
        yield {"name": "in-cluster", "nameNormalized": "in-cluster", "server": "https://kubernetes.default.svc"}
    if parts := dig(generator, "matrix", "generators") or (dig(generator, "merge", "generators") or [])[:1]:
        for values in itertools.product(*(limited(parameters(part, locate, files)) for part in parts)):
            yield dict(ChainMap(*values))
    if (git := generator.get("git")) and (top := locate(git.get("repoURL"))):
        for folder in filter(Path.is_dir, matches(top, git.get("directories") or [])):
            yield of_folder(folder.relative_to(top))
        for file in matches(top, git.get("files") or []):
            yield flattened(files.first(file)) | of_folder(file.parent.relative_to(top))


def filled(template: str, values: Object) -> str:
    """Replaces plain parameters; anything else stays as it is written."""

    def value(match: re.Match[str]) -> str:
        return json.dumps(str(values[match[1]]))[1:-1] if match[1] in values else match[0]

    return re.sub(r"\{\{-?\s*\.?([^{}|]*?)\s*(?:\|\s*default[^{}|]*)?-?\}\}", value, template)


def applications(item: Object, locate: Locate, files: Files) -> Iterator[Object]:
    template = json.dumps(item["spec"].get("template") or {}, default=str)
    for generator in item["spec"].get("generators") or []:
        for values in limited(parameters(generator, locate, files)):
            made = Document(item | {"kind": "Application", "metadata": {}} | json.loads(filled(template, values)))
            made.place = place_of(item)
            yield made
