"""Follows Applications from the roots to what they deploy."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ..kube import Object, dig
from ..objects import argo_objects, is_argo
from ..project import Remote, digest
from . import generators, skipping
from .render import Rendered, read, render

ASIDE = re.compile(r"(^|/)(\.|(clones|drills|tests?|docs?|examples?|_?archived?|deprecated|disabled)/)")


@dataclass
class Application:
    name: str
    #: Where it deploys to.
    namespace: str
    item: Object
    rendered: Rendered = field(default_factory=Rendered)
    skipped: str | None = None


class Repositories:
    """The project and the clones beside it, of which only those that were asked for before have been copied here."""

    def __init__(self, top: Path, remotes: dict[str, list[str]], name: str) -> None:
        self.top, self.remotes, self.name = top, remotes, name
        #: The folder of each URL that was met, with one spelling for each protocol.
        self.used: dict[Remote, tuple[str, str]] = {}
        self.foreign: set[str] = set()

    def locate(self, url: Any) -> Path | None:
        if not (remote := Remote.parse(url)):
            return None
        known = {one.identity: at for at, urls in self.remotes.items() for one in map(Remote.parse, urls) if one}
        own = [one.identity for one in map(Remote.parse, self.remotes["."]) if one]
        folder = "." if remote.identity in own else known.get(remote.identity)
        # A fork, or a forge that has another name inside the cluster.
        if not folder and Path(remote.path).name in [Path(name).name for name in [*own, self.name.lower()]]:
            folder = "."
        if not folder:
            self.foreign.add(url)
            return None
        self.used.setdefault(remote, (re.sub(r"(?<=//)[^/@]*:[^/@]*@", "", url), folder))
        return self.top if folder == "." else self.top / "clones" / Path(folder).name


class Tree:
    def __init__(self, repositories: Repositories) -> None:
        self.repositories = repositories
        self.known: dict[str, Application] = {}
        #: The ApplicationSets whose Applications could not be predicted.
        self.unread: set[str] = set()

    def application(self, item: Object) -> Application:
        if known := self.known.get(digest(item)):
            return known
        spec = item["spec"]
        name, namespace = item["metadata"]["name"], dig(spec, "destination", "namespace") or "default"
        # Where only Argo CD can compute the namespace, it is most often the name.
        found = Application(name, name if "{{" in namespace else namespace, item)
        for source in spec.get("sources") or [spec.get("source") or {}]:
            url, path = source.get("repoURL", ""), source.get("path")
            top = None if source.get("chart") else self.repositories.locate(url)
            if not top:
                found.rendered.upstream[source.get("chart") or url] = url
            elif path is not None:
                render((top / path.lstrip("/")).resolve(), source, found.name, found.namespace, found.rendered)
        found.skipped = skipping.reason(found.name, found.rendered)
        if dig(spec, "source", "plugin", "name") not in (None, "kustomize-build-with-helm"):
            found.skipped = found.skipped or "it needs a plugin of Argo CD"
        cluster = dig(spec, "destination", "server") or dig(spec, "destination", "name") or "in-cluster"
        if not re.search(r"kubernetes\.default|^in-cluster$|\{\{", cluster):
            found.skipped = f"it deploys to another cluster, {cluster}"
        self.known[digest(item)] = found
        return found

    def follow(self, items: list[Object], found: dict[str, Application]) -> dict[str, Application]:
        for item in argo_objects(items):
            name = item["metadata"]["name"]
            if item["kind"] == "ApplicationSet":
                made = list(generators.applications(item, self.repositories.locate))
                if not made or any("{{" in str(dig(one, "metadata", "name")) for one in made):
                    self.unread.add(name)
                self.follow(made, found)
            elif item["kind"] == "Application" and isinstance(name, str) and name not in found and "{{" not in name:
                found[name] = one = self.application(item)
                if not one.skipped:
                    self.follow(one.rendered.objects + one.rendered.values, found)
        return found

    def candidates(self) -> Iterator[Path]:
        """The files, and the folders of charts, that have Applications."""
        top = self.repositories.top
        for file in sorted(top.rglob("*.y*ml")):
            text = file.read_text(errors="replace") if file.is_file() else ""
            if ASIDE.search(str(file.relative_to(top))) or not re.search(r"kind:\W*Application|repoURL", text):
                continue
            chart = next((at.parent for at in file.parents if at.name == "templates"), None)
            yield chart if chart and (chart / "Chart.yaml").exists() else file

    def objects_of(self, root: Path) -> list[Object]:
        if root.is_file():
            return read(root)
        rendered = Rendered()
        render(root, {}, "root", "argocd", rendered)
        return rendered.objects

    def roots(self) -> tuple[list[Path], list[Path]]:
        """The roots that reach most, and the other places with Applications that these do not reach."""
        reach = {root: self.follow(self.objects_of(root), {}) for root in dict.fromkeys(self.candidates())}
        chosen: list[Path] = []
        others, reached = [], dict[str, Application]()
        for root in sorted(reach, key=lambda root: -len(reach[root])):
            is_deployed = any(root in one.rendered.places for one in reached.values() if not one.skipped)
            if is_deployed or reach[root].keys() <= reached.keys():
                continue
            # Beside an app of apps, a single Application that nothing names has usually been switched off.
            is_stray = chosen and len(reach[chosen[0]]) > 1 == len(reach[root]) and root.parent != chosen[0].parent
            if is_stray or reach[root].keys() & reached.keys():
                others.append(root)
            else:
                chosen.append(root)
                reached |= reach[root]
        return sorted({self.folder_for(root, chosen) for root in chosen}), others

    def folder_for(self, root: Path, chosen: list[Path]) -> Path:
        """A folder with nothing but roots stands for them, so that a new file in it is deployed too."""
        files = list(root.parent.glob("*.y*ml"))
        is_plain = all(file in chosen and all(map(is_argo, read(file))) for file in files)
        return root.parent if root in files and len(files) > 1 and is_plain else root
