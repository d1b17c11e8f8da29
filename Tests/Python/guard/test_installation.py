"""`ansible-galaxy collection install` takes the collection from its folder and from a Git repository."""

import shutil
import subprocess

import pytest
from laptop import COLLECTION, REPOSITORY


def git_url(folder):
    """Returns the URL of a repository with the working tree's collection, which may not be committed yet."""
    inside = COLLECTION.relative_to(REPOSITORY)
    shutil.copytree(COLLECTION, folder / inside, ignore=shutil.ignore_patterns("__pycache__"))
    git = ["git", "-C", folder, "-c", "user.name=test", "-c", "user.email=test@example.org"]
    for arguments in (["init"], ["add", "."], ["commit", "--message", "The collection"]):
        subprocess.run([*git, *arguments], env={"PATH": "/usr/bin:/bin"}, capture_output=True, check=True)
    return f"git+file://{folder}#/{inside}"


@pytest.mark.parametrize("source", ["folder", "git"])
def test_installed(laptop, source):
    del laptop.environment["ANSIBLE_COLLECTIONS_PATH"]
    origin = git_url(laptop.home / "recovery-drills") if source == "git" else COLLECTION
    installed = laptop.run("ansible-galaxy", "collection", "install", origin)
    assert installed.status == 0, installed.output
    laptop.play("{debug: , delegate_to: shop}").refused("delegate_to says `shop`")
