"""Reads the repository's files, and keeps a list of those that it has not understood."""

from pathlib import Path

from .. import documents
from ..kube import Failure, Object
from ..limits import Excess
from . import shapes

SUFFIXES = (".yaml", ".yml", ".json", ".jsonnet")


def manifests(folder: Path, is_recursive: bool) -> list[Path]:
    """The files that Argo CD reads in a plain folder."""
    return sorted(
        file for file in folder.glob("**/*" if is_recursive else "*") if file.suffix in SUFFIXES and file.is_file()
    )


class Files:
    def __init__(self, top: Path) -> None:
        self.top = top
        #: The keys are in the order of their finding. Each begins with a file, and most have its line.
        self.problems: dict[str, None] = {}
        self.unreadable: set[Path] = set()
        #: The unreadable files that are past a limit.
        self.excessive: set[Path] = set()
        self.known: dict[Path, list[Object]] = {}

    def name(self, path: Path) -> str:
        return str(path.relative_to(self.top) if path.is_relative_to(self.top) else path)

    def note(self, problem: str) -> None:
        self.problems[problem] = None

    def fits(self, item: Object, shape: shapes.Shape, place: str = "") -> bool:
        if mistake := shapes.mistake(item, shape):
            self.note(f"{documents.place_of(item) or place}: {mistake}")
        return not mistake

    def usable(self, items: list[Object]) -> list[Object]:
        return [item for item in items if self.fits(item, shapes.of(item))]

    def read(self, file: Path) -> list[Object]:
        if file not in self.known:
            count = len(self.problems)
            try:
                if file.suffix == ".jsonnet":
                    raise Failure(f"{self.name(file)}: only Argo CD can evaluate Jsonnet")
                self.known[file] = self.usable(documents.load(file, self.name(file)))
            except Failure as error:
                self.known[file] = []
                self.note(str(error))
                if isinstance(error, Excess):
                    self.excessive.add(file)
            if len(self.problems) > count:
                self.unreadable.add(file)
        return self.known[file]

    def first(self, file: Path, shape: shapes.Shape = None) -> Object:
        return next((dict(item) for item in self.read(file)[:1] if self.fits(item, shape)), {})
