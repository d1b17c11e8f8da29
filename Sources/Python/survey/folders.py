"""Reads the files of data folders: the volumes of containers, those of claims, and what the manifest names."""

import contextlib
import glob
import hashlib
import itertools
import os
import re
import shutil
import stat
from collections.abc import Iterator

import sqlite
from place import KUBERNETES, Json, Place, ownership
from rows import checksums

# What a container mounts of the machine itself.
OF_THE_SYSTEM = re.compile(r"/(etc|var|var/lib)?$|/(dev|proc|sys|run|tmp|usr|lib|var/(run|log|lib/docker))(/|$)")
# A server rewrites the files beside these as it likes, so only the server can say what they contain.
SERVERS_FILES = {"PG_VERSION", "ibdata1", "vault.db"}
PASSING = re.compile(r"\.(log(\.\d+)?(\.gz)?|pid|lock|tmp)$|^(\.?cache|tmp|logs?|lost\+found|__pycache__)$")


def walk(folder: str) -> Iterator[tuple[str, str]]:
    """The kind and the path of all that is compared below a folder."""
    try:
        names = set(os.listdir(folder))
    except FileNotFoundError:
        return
    if names & SERVERS_FILES:
        return
    if names >= {"HEAD", "objects", "refs"} and shutil.which("git"):
        yield "repository", folder
        return
    for name in sorted(name for name in names if not PASSING.search(name)):
        path = f"{folder}/{name}"
        if name.endswith(sqlite.COMPANIONS) and name.rpartition("-")[0] in names:
            continue
        if os.path.isdir(path) and not os.path.islink(path):
            yield "folder", path
            yield from walk(path)
        elif os.path.isfile(path) or os.path.islink(path):
            yield "file", path


def read_file(place: Place, parent: Json, kind: str, path: str, name: str) -> None:
    status = os.lstat(path)
    facts = ownership(status)
    if stat.S_ISLNK(status.st_mode):
        facts = {"content": hashlib.sha256(os.fsencode(os.readlink(path))).hexdigest()[:16]}
    elif sqlite.is_database(path):
        where = "" if name.startswith("/") else f" in {parent['kind']} {parent['name']}"
        return sqlite.read_database(place, path, name + where, parent["place"])
    elif kind == "file":
        facts["size"] = str(status.st_size)
        if place.take("bytes", status.st_size):
            with open(path, "rb") as file:
                facts["content"] = hashlib.file_digest(file, "sha256").hexdigest()[:16]
    place.add_within(parent, kind, name, facts=facts)


def read_repository(place: Place, parent: Json, path: str, name: str) -> None:
    """A restored repository has the same commits in other files."""
    git = ["git", f"--git-dir={path}"]
    with place.reading(f"repository {name}", "repository", place=parent["place"]):
        commits = list(place.lines([*git, "rev-list", "--branches", "--tags"]))
        references = place.ask(*git, "for-each-ref", "--format=has %(refname)", "refs/heads", "refs/tags")
        place.add_within(parent, "repository", name, references.splitlines(), **checksums(place, len(commits), commits))


def read_folder(place: Place, kind: str, name: str, root: str, home: str) -> None:
    if not os.path.isdir(root):
        return
    about = {"path": root, "machine": place.name}
    item = place.add(kind, name, place=home, facts=ownership(os.stat(root)), about=about)
    entries = walk(root)
    listed = list(itertools.islice(entries, place.room["files"] + 1))
    about["files"] = str(len(listed) + sum(1 for _ in entries))
    if not place.take("files", len(listed)):
        item["count"] = int(about["files"])
        return
    for what, path in listed:
        shown = os.fsencode(path if kind == "folder" else os.path.relpath(path, root)).decode(errors="backslashreplace")
        # An app may delete a file at any time.
        with contextlib.suppress(FileNotFoundError):
            if what == "repository":
                read_repository(place, item, path, shown)
            else:
                read_file(place, item, what, path, shown)


def read_claims(place: Place) -> None:
    for name, volume in sorted(place.request["claims"].items()):
        mounts = glob.glob(f"/var/lib/kubelet/pods/*/volumes/*/{volume['volume']}")
        roots = [root for mount in mounts if os.path.ismount(root := mount + ("/mount" if "~csi/" in mount else ""))]
        if volume["path"] and (mounts or volume["node"] in (place.name, os.uname().nodename, "")):
            roots = [volume["path"]]
        for root in roots[:1]:
            read_folder(place, "volume", f"of claim {name}", root, KUBERNETES)


def read(place: Place) -> None:
    roots = {root.rstrip("/"): ("folder", root.rstrip("/")) for root in place.request["folders"]}
    for container in place.containers:
        for mount in (mount for mount in container["Mounts"] if mount["RW"]):
            if mount["Type"] == "volume":
                is_anonymous = re.fullmatch("[0-9a-f]{64}", mount["Name"])
                name = f"{mount['Destination']} of container {container['Name']}" if is_anonymous else mount["Name"]
                roots[mount["Source"]] = ("volume", name)
            elif mount["Type"] == "bind" and not OF_THE_SYSTEM.match(mount["Source"]):
                roots[mount["Source"]] = ("folder", mount["Source"])
    for root, (kind, name) in sorted(roots.items()):
        if not any(root.startswith(f"{other}/") for other in roots):
            read_folder(place, kind, name, root, place.name)
