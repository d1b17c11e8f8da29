"""Follows Applications from the roots to what they deploy."""

import functools
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from .. import limits
from ..documents import place_of
from ..kube import Failure, Object, dig, mappings
from ..objects import argo_objects, is_argo
from ..project import ARGO, Remote
from . import generators, shapes, skipping
from .files import Files, manifests
from .render import Rendered, Renderer

ASIDE = re.compile(r"(^|/)(\.|(clones|drills|tests?|docs?|examples?|_?archived?|deprecated|disabled)/)")
#: How many Applications may be between a root and what it deploys.
DEEPEST = 20


@dataclass
class Application:
    name: str
    #: Where it deploys to.
    namespace: str
    item: Object
    #: Where it is written.
    place: str
    rendered: Rendered = field(default_factory=Rendered)
    skipped: str | None = None


class Repositories:
    """The project and the clones beside it, of which only those that were asked for before have been copied here."""

    def __init__(self, top: Path, remotes: dict[str, list[str]], name: str) -> None:
        self.top, self.remotes, self.name = top, remotes, name
        #: The folder of each URL that was met, with one spelling for each protocol.
        self.used: dict[Remote, tuple[str, str]] = {}
        self.foreign: set[str] = set()

    def locate(self, url: Any, by_path: bool = False) -> Path | None:
        """With `by_path`, the forge may have another name, as it often has for OpenTofu."""
        if not (remote := Remote.parse(url)):
            return None
        known = {one.identity: at for at, urls in self.remotes.items() for one in map(Remote.parse, urls) if one}
        own = [one.identity for one in map(Remote.parse, self.remotes["."]) if one]
        folder = "." if remote.identity in own else known.get(remote.identity)
        if not folder and by_path:
            folder = next((at for name, at in known.items() if name.partition("/")[2] == remote.path), None)
        # A fork, or a forge that has another name inside the cluster.
        if not folder and Path(remote.path).name in [Path(name).name for name in [*own, self.name.lower()]]:
            folder = "."
        if not folder:
            self.foreign.add(url)
            return None
        if not by_path or folder not in [at for _, at in self.used.values()]:
            self.used.setdefault(remote, (re.sub(r"(?<=//)[^/@]*:[^/@]*@", "", url), folder))
        return self.top if folder == "." else self.top / "clones" / Path(folder).name


@functools.cache
def folders_by_lower_case(top: Path) -> dict[str, list[str]]:
    found: dict[str, list[str]] = {}
    for name in (str(one.relative_to(top)) for one in top.rglob("*/") if one.is_dir()):
        found.setdefault(name.lower(), []).append(name)
    return found


class Tree:
    def __init__(self, repositories: Repositories) -> None:
        self.repositories, self.files = repositories, Files(repositories.top)
        self.known: dict[str, Application] = {}
        #: The ApplicationSets whose Applications could not be predicted.
        self.unread: set[str] = set()

    def render_source(self, source: Object, found: Application) -> None:
        url, path = source.get("repoURL") or "", source.get("path")
        renderer = Renderer(self.files, found.name, found.namespace, found.rendered)
        found.rendered.values += renderer.inline_values(source.get("helm") or {})
        top = None if source.get("chart") else self.repositories.locate(url)
        if not url:
            self.files.note(f"{found.place}: {found.name} has no `repoURL` in `spec.source` or `spec.sources`")
        elif not top:
            found.rendered.upstream[source.get("chart") or url] = url
        elif path is not None and (folder := (top / path.lstrip("/")).resolve()).is_dir():
            renderer.render(folder, source)
        elif path is not None and top.is_dir() and "{{" not in path:
            similar = folders_by_lower_case(top).get(path.lower().strip("./"), [])
            hint = "".join(f"; did you mean {one}?" for one in similar)
            self.files.note(f"{found.place}: the path {path} of {found.name} is no folder of its repository{hint}")

    def application(self, item: Object, place: str) -> Application:
        if known := self.known.get(repr(item)):
            return known
        spec = item["spec"]
        name, namespace = item["metadata"]["name"], dig(spec, "destination", "namespace") or "default"
        # Where only Argo CD can compute the namespace, it is most often the name.
        found = Application(name, name if "{{" in namespace else namespace, item, place)
        for source in spec.get("sources") or [spec.get("source") or {}]:
            self.render_source(source, found)
        found.skipped = skipping.reason(found.name, found.rendered)
        if dig(spec, "source", "plugin", "name") not in (None, "kustomize-build-with-helm"):
            found.skipped = found.skipped or "it needs a plugin of Argo CD"
        cluster = dig(spec, "destination", "server") or dig(spec, "destination", "name") or "in-cluster"
        if not re.search(r"kubernetes\.default|^in-cluster$|\{\{", cluster):
            found.skipped = f"it deploys to another cluster, {cluster}"
        self.known[repr(item)] = found
        return found

    def argo_objects(self, items: list[Object]) -> Iterator[tuple[Object, str]]:
        """Those that can be read, each with its place."""
        for document in items:
            place = place_of(document)
            if is_argo(document) and not (dig(document, "metadata", "name") and document.get("spec")):
                self.files.note(f"{place}: this {document['kind']} needs `metadata.name` and `spec`")
            elif not is_argo(document) and any("repoURL" in part for part in mappings(document.get("spec"))):
                if re.search("(?i)argoproj|application", f"{document.get('apiVersion')} {document.get('kind')}"):
                    self.files.note(f"{place}: an Application needs `apiVersion: {ARGO}` and `kind: Application`")
            for item in argo_objects([document]):
                if self.files.fits(item, shapes.of(item), place):
                    yield item, place

    def generated(self, item: Object, place: str) -> list[Object]:
        try:
            return list(generators.applications(item, self.repositories.locate, self.files))
        except Failure as error:
            self.files.note(f"{place}: {error}")
            return []

    def follow(self, items: list[Object], found: dict[str, Application], depth: int = 0) -> dict[str, Application]:
        for item, place in self.argo_objects(items):
            name = item["metadata"]["name"]
            if depth == DEEPEST:
                self.files.note(f"{place}: Applications are nested deeper than the limit of {DEEPEST} levels")
            elif item["kind"] == "ApplicationSet":
                made = self.generated(item, place)
                if not made or any("{{" in str(dig(one, "metadata", "name")) for one in made):
                    self.unread.add(name)
                self.follow(made, found, depth + 1)
            elif item["kind"] == "Application" and name in found:
                self.note_same_name(found[name], self.application(item, place))
            elif item["kind"] == "Application" and "{{" not in name:
                found[name] = one = self.application(item, place)
                if not one.skipped:
                    self.follow(one.rendered.objects + one.rendered.values, found, depth + 1)
        return found

    def note_same_name(self, first: Application, second: Application) -> None:
        """A root that also manages itself is no second Application."""
        if any(first.item["spec"].get(key) != second.item["spec"].get(key) for key in ("source", "sources")):
            one, other = sorted([first.place, second.place])
            self.files.note(f"{other}: the Application {first.name} is also in {one}; Argo CD keeps only one of them")

    def candidates(self) -> Iterator[Path]:
        """The files, and the folders of charts, that may have Applications, in whatever encoding."""
        top = self.repositories.top
        for file in manifests(top, is_recursive=True):
            if ASIDE.search(str(file.relative_to(top))):
                continue
            with file.open("rb") as opened:
                text = opened.read(min(file.stat().st_size, limits.BYTES)).replace(b"\0", b"")
            if not re.search(rb"kind\W*Application|repoURL", text) or (
                file.suffix == ".json" and b"argoproj" not in text
            ):
                continue
            chart = next((at.parent for at in file.parents if at.name == "templates"), None)
            yield chart if chart and (chart / "Chart.yaml").exists() else file

    def objects_of(self, root: Path) -> list[Object]:
        if root.is_file():
            return self.files.read(root)
        rendered = Rendered()
        Renderer(self.files, "root", "argocd", rendered).render(root, {})
        return rendered.objects

    def roots(self) -> tuple[list[Path], list[Path]]:
        """The roots that reach most, and the other places with Applications that these do not reach."""
        reach = {root: self.follow(self.objects_of(root), {}) for root in dict.fromkeys(self.candidates())}
        chosen: list[Path] = []
        others, reached = [], dict[str, Application]()
        deployed: set[Path] = set()
        for root in sorted(reach, key=lambda root: -len(reach[root])):
            for name in reach[root].keys() & reached.keys():
                self.note_same_name(reached[name], reach[root][name])
            if root in deployed or reach[root].keys() <= reached.keys():
                continue
            # Beside an app of apps, a single Application that nothing names has usually been switched off.
            is_stray = chosen and len(reach[chosen[0]]) > 1 == len(reach[root]) and root.parent != chosen[0].parent
            if is_stray or reach[root].keys() & reached.keys():
                others.append(root)
            else:
                chosen.append(root)
                reached |= reach[root]
                deployed.update(*(one.rendered.places for one in reach[root].values() if not one.skipped))
        known = {*chosen, *(root for root in reach if root in self.files.unreadable)}
        merged = {file for folder in {root.parent for root in chosen} for file in self.only_roots(folder, known)}
        return sorted({root.parent if root in merged else root for root in chosen}), others

    def only_roots(self, folder: Path, roots: set[Path]) -> list[Path]:
        """Its files, if all are roots. It then stands for them, so that a new or repaired file is deployed too."""
        files = manifests(folder, is_recursive=False)
        is_plain = all(file in roots and all(map(is_argo, self.files.read(file))) for file in files)
        return files if len(files) > 1 and is_plain else []
