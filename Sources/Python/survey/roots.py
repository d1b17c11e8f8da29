"""Finds the data folders: the volumes of containers, those of claims, and what the manifest names."""

import contextlib
import glob
import os
import re

import files
import lasting
from folders import Folder
from place import KUBERNETES, Place

# What a container mounts of the machine itself.
OF_THE_SYSTEM = re.compile(r"/(etc|var|var/lib)?$|/(dev|proc|sys|run|tmp|usr|lib|var/(run|log|lib/docker))(/|$)")


def read_claims(place: Place) -> None:
    for name, volume in sorted(place.request["claims"].items()):
        mounts = glob.glob(f"/var/lib/kubelet/pods/*/volumes/*/{volume['volume']}")
        roots = [root for mount in mounts if os.path.ismount(root := mount + ("/mount" if "~csi/" in mount else ""))]
        if volume["path"] and (mounts or volume["node"] in (place.name, os.uname().nodename, "")):
            roots = [volume["path"]]
        for root in roots[:1]:
            Folder(place, "volume", f"of claim {name}", root, KUBERNETES).read()


def read_data(place: Place) -> None:
    roots = {root.rstrip("/"): ("folder", root.rstrip("/"), False) for root in place.request["folders"]}
    for container in place.containers:
        for mount in (mount for mount in container["Mounts"] if mount["RW"]):
            if mount["Type"] == "volume":
                is_anonymous = re.fullmatch("[0-9a-f]{64}", mount["Name"])
                name = f"{mount['Destination']} of container {container['Name']}" if is_anonymous else mount["Name"]
                roots[mount["Source"]] = ("volume", name, container["isExtra"])
            elif mount["Type"] == "bind" and not OF_THE_SYSTEM.match(mount["Source"]) and not container["isExtra"]:
                roots[mount["Source"]] = ("folder", mount["Source"], False)
    for root, (kind, name, is_extra) in sorted(roots.items()):
        if not any(root.startswith(f"{other}/") for other in roots):
            Folder(place, kind, name, root, place.name, is_extra).read()


def read_traces(place: Place) -> None:
    """Reports only the traces of files, and so shows what has changed since the first survey. It asks no program."""
    place.room["files"] *= 2
    for item in place.earlier.values():
        kind, name, about = item["kind"], item["name"], item["about"]
        if about.get("machine") != place.name:
            continue
        if kind == "database":
            with contextlib.suppress(OSError):
                trace = files.trace(place, about["path"], os.stat(about["path"]))
                place.add(kind, name, place=item["place"], trace=trace)
        elif kind != "folder" or not item["isExtra"]:
            Folder(place, kind, name, about["path"], item["place"]).read()
    lasting.read(place)
