"""Pushes working trees to the node's Git server."""

import os
from pathlib import Path

from .project import LAB, STATE, Project, Repository, digest, remembered, run


def git(repository: Repository, *arguments: str) -> str:
    variables = {"GIT_DIR": str(STATE / digest(repository.remote.path)), "GIT_WORK_TREE": str(repository.folder)}
    return run("git", *arguments, cwd=repository.folder, env=os.environ | variables)


def configure(project: Project) -> None:
    """Lets faults and runbooks clone and push under production's URLs."""
    lines = ["[user]", "name = operator", "email = operator@sandbox.invalid"]
    for own in project.repositories:
        lines += [f'[url "git@pi1:{own.remote.path}"]', f"insteadOf = {own.url.removesuffix('.git')}"]
    (Path.home() / ".gitconfig").write_text("\n".join(lines) + "\n")


def push_all(project: Project) -> None:
    """Commits and pushes each working tree that has changed."""
    has_clones = any(own.folder.is_relative_to(LAB / "clones") for own in project.repositories)
    with remembered("pushed") as pushed:
        for own in project.repositories:
            last = pushed.get(own.remote.path) or {"branches": ["main", "master"]}
            if "tree" not in last:
                git(own, "init", "--quiet")
            git(own, "add", "--all", "--force", ".", *([":!clones"] if has_clones and own.folder == LAB else []))
            tree = git(own, "write-tree")
            if tree != last.get("tree"):
                parent = ["-p", last["commit"]] if "commit" in last else []
                commit = git(own, "commit-tree", *parent, "-m", "The working tree", tree)
                push(own, commit, last["branches"])
                pushed[own.remote.path] = last | {"tree": tree, "commit": commit}


def push(repository: Repository, commit: str, branches: list[str]) -> None:
    targets = [f"{commit}:refs/heads/{branch}" for branch in branches]
    git(repository, "push", "--quiet", "--force", f"git@pi1:{repository.remote.path}", *targets)


def commit_of(repository: Repository, revision: str) -> str:
    """The commit of the working tree, which from now on is also the branch that an Application follows."""
    branch = revision.removeprefix("refs/heads/")
    with remembered("pushed") as pushed:
        last = pushed[repository.remote.path]
        is_range = any(sign in branch for sign in "*^~<> {")
        if branch not in ["HEAD", *last["branches"]] and not is_range:
            push(repository, last["commit"], [branch])
            last["branches"].append(branch)
        return str(last["commit"])
