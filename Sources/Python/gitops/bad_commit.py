"""The fault `git.bad-commit`: a commit that renders well, and breaks an Application's app."""

import json
import re
import shutil
from dataclasses import dataclass
from pathlib import Path

from . import status, sync
from .kube import Failure, Kube, Object, dig, eventually, mappings, new
from .project import ARGO, Project, Repository, run

#: Keys with their wrong values. The port comes first: it takes the app down, while a wrong image leaves the old pods.
MISTAKES = {"targetPort": "59999", "image": "bad-commit.invalid/app", "tag": "bad-commit"}
WORKLOADS = {"Service": "v1", "Deployment": "apps/v1", "StatefulSet": "apps/v1", "DaemonSet": "apps/v1"}


@dataclass
class Target:
    name: str
    repository: Repository
    reference: str
    key: str
    files: list[Path]


def with_mistake(text: str, key: str) -> str:
    """A value may be a template, and may be in a mapping of one line."""
    value = r"(?:\{\{(?!-).*?\}\}|[^\s,{}#&|>])+"
    return re.sub(rf"(?m)^((?:[^#\n]*[ {{,])?{key}: +){value}", rf"\g<1>{MISTAKES[key]}", text)


def files_of(folder: Path) -> list[Path]:
    """The YAML files in a folder, and in the bases of its kustomization."""
    folders = [folder]
    for one in folders:
        for file in one.glob("kustomization.y*ml"):
            folders += {(one / path).resolve() for path in re.findall(r"\.\./[\w./-]+", read(file))} - {*folders}
    return sorted({file for one in folders for file in one.rglob("*.y*ml") if file.is_file()})


def read(file: Path) -> str:
    return file.read_text(errors="surrogateescape")


def workloads(item: Object) -> list[Object]:
    return [one for one in status.resources(item) if one["kind"] in WORKLOADS]


def targets(kube: Kube, project: Project) -> list[Target]:
    """The mistakes that can be made, the best first."""
    found = []
    for item in filter(workloads, kube.all(ARGO, "Application", project.namespace)):
        for source in mappings(item["spec"]):
            if "path" in source and (own := project.repository(source.get("repoURL"))):
                reference = own.reference(str(source.get("targetRevision") or "HEAD"))
                texts = {file: read(file) for file in files_of(own.folder / source["path"].lstrip("/"))}
                for key in MISTAKES:
                    files = [file for file, text in texts.items() if with_mistake(text, key) != text]
                    if reference and files:
                        found.append(Target(item["metadata"]["name"], own, reference, key, files))
    return sorted(found, key=lambda one: list(MISTAKES).index(one.key))


def push(target: Target) -> None:
    """Commits in the operator's own folder, which becomes a clone, since a section may revert the commit there."""

    def git(*arguments: str | Path) -> str:
        return run("git", *arguments, cwd=target.repository.folder)

    is_tag = target.reference.startswith("refs/tags/")
    branch = target.repository.default_branch if is_tag else target.reference.removeprefix("refs/heads/")
    shutil.rmtree(target.repository.folder / ".git", ignore_errors=True)
    git("init", "--quiet", f"--initial-branch={branch}")
    git("remote", "add", "--fetch", "origin", target.repository.url)
    git("reset", "--quiet", f"origin/{branch}")
    git("branch", f"--set-upstream-to=origin/{branch}")
    for file in target.files:
        file.write_text(with_mistake(read(file), target.key), errors="surrogateescape")
    git("add", "--force", "--", *target.files)
    git("commit", "--quiet", f"--message=Change the {target.key} of {target.name}")
    # The lab's repository has an empty runbook, and `git pull --rebase` would refuse that difference.
    git("update-index", "--skip-worktree", "--", *git("diff", "--name-only", "-z").split("\0")[:-1])
    git("push", "--quiet")
    if is_tag:
        git("update-ref", target.reference, "HEAD")
        git("push", "--quiet", "--force", "origin", target.reference)


def application(kube: Kube, project: Project, name: str) -> Object:
    if not (item := kube.find(new(ARGO, "Application", f"{project.namespace}/{name}"))):
        raise Failure(f"there is no Application {name}")
    return item


def deliver(kube: Kube, project: Project, name: str) -> None:
    before = application(kube, project, name)
    if not (target := next((one for one in targets(kube, project) if one.name == name), None)):
        raise Failure(f"no file of {name} in your repositories has one of the keys {', '.join(MISTAKES)}")
    push(target)
    sync.refresh(kube, before)
    eventually("Argo CD has read the commit", lambda: not status.is_refreshing(application(kube, project, name)), 100)
    item = application(kube, project, name)
    if error := status.rejection(item, {}):
        raise Failure(f"Argo CD cannot render the new commit: {error}")
    if sync.needs_sync(item, status.attempt(before)):
        sync.start_sync(kube, item)


def confirm(kube: Kube, project: Project, name: str) -> str:
    """Where the cluster has the mistake; empty if it has none."""
    for one in workloads(application(kube, project, name)):
        live = kube.find(new(WORKLOADS[one["kind"]], one["kind"], f"{one['namespace']}/{one['name']}"))
        for key, value in MISTAKES.items():
            if re.search(rf"\b{value}\b", json.dumps(dig(live, "spec"))):
                return f"{status.label(one)} has the {key} {value}"
    return ""
