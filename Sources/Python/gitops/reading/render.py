"""Renders a folder as Argo CD would. Where that needs a download, it reads the folder's own files."""

import json
import shutil
import tempfile
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path

import yaml

from ..kube import Failure, Object, dig
from ..objects import documents
from ..project import run


@dataclass
class Rendered:
    objects: list[Object] = field(default_factory=list)
    #: Charts' values and kustomizations, which name images too.
    values: list[Object] = field(default_factory=list)
    #: The files and the charts' folders that were read.
    places: set[Path] = field(default_factory=set)
    #: The charts and bases of other hosts: their URLs, by name.
    upstream: dict[str, str] = field(default_factory=dict)


@cache
def read(file: Path) -> list[Object]:
    try:
        return documents(file.read_text())
    except (OSError, ValueError, yaml.YAMLError):
        return []


def first(file: Path) -> Object:
    return dict(next(iter(read(file)), {}))


def output_of(*command: str | Path, values: str = "") -> list[Object] | None:
    try:
        return documents(run(*command, input=values))
    except (Failure, ValueError, yaml.YAMLError):
        return None


def render(folder: Path, source: Object, name: str, namespace: str, into: Rendered) -> None:
    if (folder / "Chart.yaml").exists():
        render_chart(folder, source.get("helm") or {}, name, namespace, into)
    elif any(folder.glob("kustomization.y*ml")):
        plain = read_kustomization(folder, None, into)
        into.objects += (None if into.upstream else output_of("kustomize", "build", folder)) or plain
    else:
        for file in sorted(folder.glob("**/*.y*ml" if dig(source, "directory", "recurse") else "*.y*ml")):
            into.places.add(file)
            into.objects += read(file)


def render_chart(folder: Path, helm: Object, name: str, namespace: str, into: Rendered) -> None:
    chart = first(folder / "Chart.yaml")
    for dependency in chart.pop("dependencies", None) or []:
        into.upstream[dependency.get("name", "")] = dependency.get("repository", "")
    files = [folder / file for file in ["values.yaml", *(helm.get("valueFiles") or [])] if (folder / file).is_file()]
    into.places |= {folder, *files}
    into.values += [item for file in files for item in read(file)]
    templates = sorted(folder.glob("templates/**/*.y*ml"))
    if not templates:
        return
    with tempfile.TemporaryDirectory() as copy:
        shutil.copytree(folder, copy, dirs_exist_ok=True, ignore_dangling_symlinks=True, copy_function=shutil.copyfile)
        Path(copy, "Chart.yaml").write_text(json.dumps(chart, default=str))
        options = [f"--namespace={namespace}", *(f"--values={file}" for file in [*files, "-"])]
        values = helm.get("values") or json.dumps(helm.get("valuesObject") or {}, default=str)
        objects = output_of("helm", "template", helm.get("releaseName") or name, copy, *options, values=str(values))
    into.objects += [item for file in templates for item in read(file)] if objects is None else objects


def read_kustomization(folder: Path, namespace: str | None, into: Rendered) -> list[Object]:
    """The resources of a kustomization and of its local bases, without their patches."""
    file = next(folder.glob("kustomization.y*ml"), None)
    if not file or file in into.places:
        return []
    settings, objects = first(file), []
    namespace = namespace or settings.get("namespace")
    into.places.add(file)
    into.values.append(settings)
    for chart in settings.get("helmCharts") or []:
        into.upstream[chart.get("name", "")] = chart.get("repo", "")
        into.values += read(folder / chart.get("valuesFile", ""))
    for entry in (str(entry) for key in ("resources", "bases", "components") for entry in settings.get(key) or []):
        place = (folder / entry).resolve()
        if place.is_dir():
            objects += read_kustomization(place, namespace, into)
        elif place.is_file():
            into.places.add(place)
            moved = {"namespace": namespace} if namespace else {}
            objects += [item | {"metadata": (item.get("metadata") or {}) | moved} for item in read(place)]
        elif "://" in entry or entry.startswith("github.com/"):
            into.upstream[entry] = entry
    return objects
