"""Renders a folder as Argo CD would. Where that needs a download, it reads the folder's own files."""

import json
import re
import shutil
import tempfile
from dataclasses import dataclass, field
from pathlib import Path

from .. import documents
from ..kube import Failure, Object, dig
from ..objects import is_argo
from ..project import run
from . import shapes
from .files import Files, manifests


@dataclass
class Rendered:
    objects: list[Object] = field(default_factory=list)
    #: Charts' values and kustomizations, which name images too.
    values: list[Object] = field(default_factory=list)
    #: The files and the charts' folders that were read.
    places: set[Path] = field(default_factory=set)
    #: The charts and bases of other hosts: their URLs, by name.
    upstream: dict[str, str] = field(default_factory=dict)


def is_nameless(item: Object) -> bool:
    is_object = "apiVersion" in item and "kind" in item and not is_argo(item)
    return is_object and not (dig(item, "metadata", "name") or dig(item, "metadata", "generateName"))


class Renderer:
    """Adds what the sources of one Application have to `into`."""

    def __init__(self, files: Files, name: str, namespace: str, into: Rendered) -> None:
        self.files, self.name, self.namespace, self.into = files, name, namespace, into

    def render(self, folder: Path, source: Object) -> None:
        if (folder / "Chart.yaml").exists():
            self.render_chart(folder, source.get("helm") or {})
        elif any(folder.glob("kustomization.y*ml")):
            plain = self.read_kustomization(folder, None)
            built = None if self.into.upstream else self.output_of(folder, folder, "kustomize", "build", folder)
            self.into.objects += built or plain
        else:
            for file in manifests(folder, bool(dig(source, "directory", "recurse"))):
                self.into.places.add(file)
                self.into.objects += self.files.read(file)
                for item in filter(is_nameless, self.files.read(file)):
                    self.files.note(f"{documents.place_of(item)}: this {item['kind']} has no `metadata.name`")

    def output_of(self, folder: Path, copy: Path, *command: str | Path, values: str = "") -> list[Object] | None:
        name = self.files.name(folder)
        try:
            output = run(*command, input=values, errors="replace")
            return self.files.usable(documents.parse(output, f"what {command[0]} makes of {name}"))
        except Failure as error:
            words = re.sub(r"^\w+: Error: | Use --debug flag.*", "", str(error)).replace(str(copy), name)
            self.files.note(f"{name}: {command[0]} cannot render it: {words}")
            return None

    def inline_values(self, helm: Object) -> list[Object]:
        if helm.get("valuesObject") or not helm.get("values"):
            return [helm.get("valuesObject") or {}]
        try:
            return documents.parse(helm["values"], f"`helm.values` of {self.name}")
        except Failure as error:
            self.files.note(str(error))
            return []

    def render_chart(self, folder: Path, helm: Object) -> None:
        self.into.places.add(folder)
        if not (chart := self.files.first(folder / "Chart.yaml", shapes.CHART)):
            return
        for dependency in chart.pop("dependencies", None) or []:
            self.into.upstream[dependency.get("name", "")] = dependency.get("repository", "")
        named = [folder / name for name in helm.get("valueFiles") or [] if not re.match(r"\$|\w+://", name)]
        for file in named:
            if not file.is_file() and not helm.get("ignoreMissingValueFiles"):
                self.files.note(f"{self.files.name(file)}: {self.name} takes values from it, but it does not exist")
        files = [file for file in [folder / "values.yaml", *named] if file.is_file()]
        self.into.places |= {*files}
        self.into.values += [item for file in files for item in self.files.read(file)]
        templates = sorted(folder.glob("templates/**/*.y*ml"))
        if not templates:
            return
        with tempfile.TemporaryDirectory() as scratch:
            copy = Path(scratch, "chart")
            shutil.copytree(folder, copy, ignore_dangling_symlinks=True, copy_function=shutil.copyfile)
            (copy / "Chart.yaml").write_text(json.dumps(chart, default=str))
            options = [f"--namespace={self.namespace}", *(f"--values={file}" for file in [*files, "-"])]
            values = json.dumps(next(iter(self.inline_values(helm)), {}), default=str)
            release = helm.get("releaseName") or self.name
            objects = self.output_of(folder, copy, "helm", "template", release, copy, *options, values=values)
        if objects is None:
            # Helm's error has been noted, and most templates are no YAML.
            objects = [item for file in templates for item in Files(self.files.top).read(file)]
        self.into.objects += objects

    def read_kustomization(self, folder: Path, namespace: str | None) -> list[Object]:
        """The resources of a kustomization and of its local bases, without their patches."""
        file = next(folder.glob("kustomization.y*ml"), None)
        if not file or file in self.into.places:
            return []
        settings, objects = self.files.first(file, shapes.KUSTOMIZATION), []
        namespace = namespace or settings.get("namespace")
        self.into.places.add(file)
        self.into.values.append(settings)
        for chart in settings.get("helmCharts") or []:
            self.into.upstream[chart.get("name", "")] = chart.get("repo", "")
            if values := chart.get("valuesFile"):
                self.into.values += [] if "://" in values else self.files.read(folder / values)
        for entry in (entry for key in ("resources", "bases", "components") for entry in settings.get(key) or []):
            place = (folder / entry).resolve()
            if "://" in entry or entry.startswith("github.com/"):
                self.into.upstream[entry] = entry
            elif place.is_dir():
                objects += self.read_kustomization(place, namespace)
            else:
                self.into.places.add(place)
                moved = {"namespace": namespace} if namespace else {}
                objects += [
                    item | {"metadata": (item.get("metadata") or {}) | moved} for item in self.files.read(place)
                ]
        return objects
