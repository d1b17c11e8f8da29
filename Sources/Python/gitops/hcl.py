"""Reads as much of OpenTofu's files as the lab needs: their top-level blocks, and the plain strings in them."""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

from .kube import Failure
from .project import Remote

#: The providers that the base has, with their addresses in /tools/prefix/plugins.
PROVIDERS = {name: f"registry.terraform.io/hashicorp/{name}" for name in ("postgresql", "random", "vault")}

#: Heredocs, comments and strings, whose braces do not count, and then the braces that do.
TOKEN = re.compile(
    r'<<-?(\w+)\r?\n.*?^\s*\1\s*$|/\*.*?\*/|(?:#|//)[^\n]*|"(?:\\.|\$\{(?:"[^"\n]*"|[^{}"])*\}|[^"\\\n])*"|[{}]',
    re.M | re.S,
)
HEAD = re.compile(r'(\w+)((?:[ \t]+(?:"[^"\n]*"|[\w-]+))*)[ \t]*\Z')


@dataclass(frozen=True)
class Block:
    kind: str
    labels: list[str]
    #: The text between its braces, without comments.
    body: str
    #: Where all of it is in the file's text.
    span: tuple[int, int]

    def text(self, key: str) -> str | None:
        """The value of a key, if that is written as one string."""
        match = re.search(rf'(?:^|\s){key}\s*=\s*"([^"\n]*)"', self.body)
        return match[1] if match else None


def blocks(code: str) -> Iterator[Block]:
    depth, opened = 0, 0
    for token in TOKEN.finditer(code):
        if token[0] == "{":
            depth, opened = depth + 1, opened if depth else token.start()
        elif token[0] == "}" and not (depth := depth - 1):
            if head := HEAD.search(code, code.rfind("\n", 0, opened) + 1, opened):
                body = TOKEN.sub(lambda one: "" if one[0][0] in "#/" else one[0], code[opened + 1 : token.start()])
                yield Block(head[1], head[2].replace('"', " ").split(), body, (head.start(), token.end()))


def blocks_in(folder: Path) -> list[Block]:
    files = filter(Path.is_file, sorted(folder.glob("*.tf")))
    return [block for file in files for block in blocks(file.read_text(errors="replace"))]


def providers(found: list[Block]) -> set[str]:
    """Those that these blocks use. `terraform_data` is built in."""
    users = [block for block in found if block.kind in ("resource", "data", "ephemeral", "provider") and block.labels]
    return {block.labels[0].partition("_")[0] for block in users} - {"terraform"}


Locate = Callable[[str], Path | None]


def module_folder(source: str, caller: Path, locate: Locate) -> Path:
    """Where a module is. `locate` gives the working tree of a Git URL, whatever revision the source names."""
    if source.startswith(("./", "../")):
        return (caller / source).resolve()
    url, inside = (re.split(r"(?<!:)//", source.removeprefix("git::").partition("?")[0], maxsplit=1) + [""])[:2]
    url = f"https://{url}" if url.startswith(("github.com/", "bitbucket.org/")) else url
    if not (top := Remote.parse(url) and locate(url)):
        shown = re.sub(r"(?<=//)[^/@]*:[^/@]*@", "", source)
        raise Failure(f"the module {shown} is in no repository of `gitops.repositories`")
    return (top / inside).resolve()


def with_modules(root: Path, locate: Locate) -> dict[Path, list[Block]]:
    """The blocks of a root and of all modules that it calls, by folder."""
    found, waiting = {}, [root]
    while waiting:
        if (folder := waiting.pop()) not in found:
            found[folder] = blocks_in(folder)
            sources = [block.text("source") for block in found[folder] if block.kind == "module"]
            waiting += [module_folder(source, folder, locate) for source in sources if source]
    return found
