"""What a repository's manifests name outside it. Mistakes in them are passed over here, since drillctl reports them."""

import contextlib
import os
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

PROJECT_LINK = ".gate/project.yml"
LOOPBACK_MIRROR = re.compile(r"(?:host\.internal|127\.0\.0\.1)(?::(\d+))?")


def parse(text: bytes) -> Any:
    with contextlib.suppress(yaml.YAMLError):
        return yaml.load(text, Loader=yaml.BaseLoader)


def values(node: Any, *keys: str) -> Iterator[str]:
    """The texts at a path of keys, through any lists on the way. `*` is every key."""
    if isinstance(node, list):
        for item in node:
            yield from values(item, *keys)
    elif isinstance(node, dict) and keys:
        yield from values(list(node.values()) if keys[0] == "*" else node.get(keys[0]), *keys[1:])
    elif isinstance(node, str) and not keys:
        yield node


def manifests(top: Path) -> Iterator[tuple[Path, Any]]:
    """Each manifest, after the folder that its paths are relative to."""
    for file in sorted([*top.glob("Fixtures/*/profile.yml"), *top.glob("drills/*/profile.yml")]):
        manifest = parse(file.read_bytes())
        yield file.parent / next(values(manifest, "root"), "."), manifest


def locate(written: str, folder: Path) -> str:
    """A written path as an absolute one. A `~` stays, since it means another folder on each side."""
    return os.path.normpath(written if written.startswith("~/") else folder / written)


def project_of(top: Path) -> str | None:
    """The project that a clone's base branch names, or else its working tree, as in ProjectLink.swift."""

    def git(*arguments: str) -> bytes:
        return subprocess.run(["git", *arguments], cwd=top, capture_output=True).stdout

    text = b""
    for place in "remotes/origin", "remotes/*", "heads":
        bases = [f"refs/{place}/{name}" for name in ("HEAD", "main", "master")]
        if base := git("for-each-ref", "--count=1", "--format=%(objectname)", *bases).decode().strip():
            text = git("cat-file", "blob", f"{base}:{PROJECT_LINK}")
            break
    if not text and (top / PROJECT_LINK).is_file() and not any(manifests(top)):
        text = (top / PROJECT_LINK).read_bytes()
    written = next(values(parse(text), "project"), None)
    return written and locate(written, top)


def needs(top: Path) -> Iterator[str]:
    """What ../repositories.sh must add to a repository: `project=PATH`, `clone=PATH` and `port=NUMBER`."""
    if project := project_of(top):
        yield f"project={project}"
    for folder, manifest in manifests(top):
        clones = [*values(manifest, "provision", "git", "from"), *values(manifest, "gitops", "repositories", "*")]
        for written in clones:
            path = Path(locate(written, folder))
            came_with_it = path.is_relative_to(top) and path.exists() and not (path / ".git").exists()
            if not came_with_it:
                yield f"clone={path}"
        for mirror in values(manifest, "downloads", "mirrors"):
            if found := LOOPBACK_MIRROR.fullmatch(mirror):
                yield f"port={found[1] or 80}"
