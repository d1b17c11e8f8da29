"""Copies an image with smaller user and group ids. A container machine has 65,536, and cannot unpack or run others."""

import hashlib
import io
import json
import re
import tarfile
import tempfile
from typing import IO

from .kube import Failure

#: All large ids become this one, as those in a pod's `securityContext` do (objects.yaml.j2).
STAND_IN = 65533


def are_refused(error: str) -> bool:
    """Whether this is how containerd or runc refuses one."""
    return bool(re.search(r"(?i)lchown|unmapped (user|group)|set[ug]id.*invalid argument", error))


def small(number: int) -> int:
    return STAND_IN if number > 65535 else number


def in_text(text: str) -> str:
    """For `USER 100000:100000`, and the lines of /etc/passwd and /etc/group."""
    return re.sub(r"(?<![^:\n])\d+(?![^:\n])", lambda match: str(small(int(match[0]))), text)


def add(archive: tarfile.TarFile, entry: tarfile.TarInfo, data: bytes) -> None:
    entry.size = len(data)
    archive.addfile(entry, io.BytesIO(data))


def content(archive: tarfile.TarFile, entry: str | tarfile.TarInfo) -> IO[bytes]:
    if file := archive.extractfile(entry):
        return file
    raise Failure("the archive is incomplete")


def copy_layer(source: IO[bytes], target: IO[bytes]) -> None:
    with tarfile.open(fileobj=source) as old, tarfile.open(fileobj=target, mode="w") as new:
        for entry in old:
            entry.uid, entry.gid = small(entry.uid), small(entry.gid)
            entry.pax_headers = {key: text for key, text in entry.pax_headers.items() if key not in ("uid", "gid")}
            if entry.isfile() and entry.name.lstrip("./") in ("etc/passwd", "etc/group"):
                add(new, entry, in_text(content(old, entry).read().decode("latin-1")).encode("latin-1"))
            else:
                new.addfile(entry, content(old, entry) if entry.isfile() else None)


def copy_image(source: IO[bytes], target: IO[bytes], name: str) -> None:
    """Reads what `ctr images export` writes for one platform, and writes it as `docker save` would."""
    with tarfile.open(fileobj=source) as old, tarfile.open(fileobj=target, mode="w") as new:
        listing = json.load(content(old, "manifest.json"))[0]
        settings, digests = json.load(content(old, listing["Config"])), []
        for number, path in enumerate(listing["Layers"]):
            with tempfile.TemporaryFile() as layer:
                try:
                    copy_layer(content(old, path), layer)
                except tarfile.ReadError:
                    raise Failure("it has ids above 65535, and its layers are not compressed with gzip") from None
                entry = tarfile.TarInfo(f"{number}.tar")
                entry.size = layer.tell()
                layer.seek(0)
                digests.append(f"sha256:{hashlib.file_digest(layer, 'sha256').hexdigest()}")
                layer.seek(0)
                new.addfile(entry, layer)
        settings["rootfs"]["diff_ids"] = digests
        if user := settings.get("config", {}).get("User"):
            settings["config"]["User"] = in_text(user)
        layers = [f"{number}.tar" for number in range(len(digests))]
        add(new, tarfile.TarInfo("config.json"), json.dumps(settings).encode())
        listing = [{"Config": "config.json", "RepoTags": [name], "Layers": layers}]
        add(new, tarfile.TarInfo("manifest.json"), json.dumps(listing).encode())
