"""Finds the data folders: the volumes of containers, those of claims, and what the manifest names."""

import contextlib
import glob
import os
import re

import files
import lasting
from folders import Folder
from place import KUBERNETES, Json, Place
from system_folders import is_of_the_machine

MOUNT = re.compile(r"^/var/lib/kubelet/pods/[^/]+/volumes/([^/]*~csi/[^/]+/mount|[^/]+/[^/]+)")


def folder_of_claim(place: Place, volume: Json) -> str | None:
    """Where this machine has a claim's files now. The path of a mount is new for each pod."""
    mounts = sorted(glob.glob(f"/var/lib/kubelet/pods/*/volumes/*/{volume['volume']}"))
    if volume["path"] and (mounts or volume["node"] in (place.name, os.uname().nodename, "")):
        return str(volume["path"])
    return next(filter(os.path.ismount, (mount + ("/mount" if "~csi/" in mount else "") for mount in mounts)), None)


def read_claims(place: Place) -> None:
    for name, volume in sorted(place.request["claims"].items()):
        if root := folder_of_claim(place, volume):
            folder = Folder(place, "volume", f"of claim {name}", root, KUBERNETES)
            if not volume["path"]:
                folder.mounted = {"claim": name, "volume": volume["volume"], "volumeUID": volume["uid"]}
            folder.read()


def read_data(place: Place) -> None:
    roots = {root.rstrip("/"): ("folder", root.rstrip("/"), False) for root in place.request["folders"]}
    for container in place.containers:
        for mount in (mount for mount in container["Mounts"] if mount["RW"]):
            if mount["Type"] == "volume":
                is_anonymous = re.fullmatch("[0-9a-f]{64}", mount["Name"])
                name = f"{mount['Destination']} of container {container['Name']}" if is_anonymous else mount["Name"]
                roots[mount["Source"]] = ("volume", name, container["isPeripheral"])
            elif mount["Type"] == "bind" and not is_of_the_machine(mount["Source"]) and not container["isPeripheral"]:
                roots[mount["Source"]] = ("folder", mount["Source"], False)
    for root, (kind, name, is_peripheral) in sorted(roots.items()):
        if not any(root.startswith(f"{other}/") for other in roots):
            Folder(place, kind, name, root, place.name, is_peripheral).read()


def present_path(place: Place, about: dict[str, str]) -> str | None:
    """Where this machine has a folder or a database of the first survey. A claim may have come from another one."""
    if "volumeUID" not in about:
        return about["path"] if about.get("machine") == place.name else None
    root = folder_of_claim(place, about | {"path": ""})
    return root and root + MOUNT.sub("", about["path"])


def read_traces(place: Place) -> None:
    """Reports only the traces of files, and so shows what has changed since the first survey. It asks no program."""
    place.room["files"] *= 2
    for item in place.earlier.values():
        kind, name = item["kind"], item["name"]
        if not (path := present_path(place, item["about"])):
            continue
        if kind == "database":
            with contextlib.suppress(OSError):
                place.add(kind, name, place=item["place"], trace=files.trace(place, path, os.stat(path)))
        elif kind != "folder" or not item["isPeripheral"]:
            Folder(place, kind, name, path, item["place"]).read()
    lasting.read(place)
