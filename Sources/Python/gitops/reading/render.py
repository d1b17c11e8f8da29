"""Renders a folder as Argo CD would. Where that needs a download, it reads the folder's own files."""

import json
import re
import resource
import shutil
import subprocess
import tempfile
from dataclasses import dataclass, field
from pathlib import Path

from .. import documents, limits
from ..kube import Failure, Object, dig
from ..objects import is_argo
from . import shapes
from .files import Files, manifests

#: The limit for one run of Helm or kustomize. It is processor time, so that a busy host makes no difference.
SECONDS = 20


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


def rendered_by(*command: str | Path, values: str) -> str:
    """What Helm or kustomize prints. A template is a program, which may never end, or print without end."""

    def restrict() -> None:
        for kind, limit in ((resource.RLIMIT_CPU, SECONDS), (resource.RLIMIT_FSIZE, limits.BYTES + 1)):
            if not 0 <= resource.getrlimit(kind)[1] < limit:
                resource.setrlimit(kind, (limit, limit))

    with tempfile.TemporaryFile() as output:
        ended = subprocess.run(
            command, input=values.encode(), stdout=output, stderr=subprocess.PIPE, preexec_fn=restrict
        )
        output.seek(0)
        printed = output.read()
    said = " ".join(ended.stderr.decode(errors="replace").split())[:600]
    if len(printed) > limits.BYTES:
        raise Failure(f"the result is larger than the limit of {limits.BYTES >> 20} MB")
    if ended.returncode < 0 or re.search("out of memory|cannot allocate memory", said):
        raise Failure(f"it needs more than the limit of {SECONDS} s of processor time, or of 1 GB of memory")
    if ended.returncode:
        raise Failure(f"{command[0]}: {said}")
    return printed.decode(errors="replace")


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
        if self.into.places & self.files.excessive:
            return None
        try:
            output = rendered_by(*command, values=values)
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
            objects = self.output_of(folder, copy, "helm", "template", *options, "--", release, copy, values=values)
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
