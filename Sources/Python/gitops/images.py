"""Loads the user's image archives into the node, and keeps pulled images on the host for the next restore."""

import re
import shlex
import subprocess
import uuid
from pathlib import Path

from .kube import Failure, Kube, path_of
from .project import digest, remembered, run

# drillctl mounts both folders.
OWN, PULLED = Path("/images/own"), Path("/images/pulled")
CTR = "sudo ctr --namespace k8s.io images"


def full_name(image: str) -> str:
    """An image's name as containerd spells it."""
    first, slash, _ = image.partition("/")
    if not (slash and re.search(r"[.:]|^localhost$", first)):
        image = f"docker.io/{image}"
    image = re.sub(r"^docker\.io/(?=[^/]+$)", "docker.io/library/", image)
    return image if ":" in image.rpartition("/")[2] else f"{image}:latest"


def repository(name: str) -> str:
    """A full name without its tag or digest."""
    return re.sub(r"(@\w+)?:[^/:]+$", "", name)


def import_archive(archive: Path) -> list[str]:
    with archive.open("rb") as file:
        return re.findall(r"unpacking (\S+)", run("ssh", "pi1", f"{CTR} import -", stdin=file))


def restore() -> None:
    for archive in PULLED.glob("*.tar"):
        try:
            import_archive(archive)
        except Failure:
            # The kubelet pulls that image again.
            archive.unlink(missing_ok=True)


def load_own() -> list[str]:
    """Loads the archives that are new or have changed, and returns the names of their images."""
    names = []
    with remembered("archives") as loaded:
        for archive in sorted(OWN.glob("*.tar")):
            version = f"{archive.name} {archive.stat().st_mtime_ns}"
            if version not in loaded:
                try:
                    loaded[version] = import_archive(archive)
                except Failure as error:
                    raise Failure(f"images/{archive.name} is no archive of `docker save`: {error}") from None
                names += loaded[version]
    return names


def restart_pods(kube: Kube, loaded: list[str]) -> None:
    """Replaces the pods whose image was just loaded, and those that would wait minutes before their next pull."""
    for pod in kube.all("v1", "Pod"):
        containers = pod["spec"]["containers"] + pod["spec"].get("initContainers", [])
        is_stuck = re.search("ImagePullBackOff|ErrImagePull", str(pod["status"]))
        is_old = any(full_name(container["image"]) in loaded for container in containers)
        if (is_stuck or is_old) and pod["metadata"].get("ownerReferences"):
            kube.delete(path_of(pod))


def keep_pulled(kube: Kube) -> None:
    with remembered("archives") as loaded:
        own = {name for names in loaded.values() for name in names}
    for pod in kube.all("v1", "Pod"):
        states = pod["status"].get("containerStatuses", []) + pod["status"].get("initContainerStatuses", [])
        pulled = {state["name"] for state in states if state.get("imageID")}
        for container in pod["spec"]["containers"] + pod["spec"].get("initContainers", []):
            # Beside a digest, containerd drops the tag.
            name = re.sub(r":[^/@]+@", "@", full_name(container["image"]))
            archive = PULLED / f"{digest(name)}.tar"
            if container["name"] in pulled and name not in own and not archive.exists():
                export(name, archive)


def export(name: str, archive: Path) -> None:
    """Other sandboxes read the folder, so an archive appears complete or not at all."""
    for unfinished in PULLED.glob(f"{archive.stem}.*.part"):
        unfinished.unlink(missing_ok=True)
    part = archive.with_suffix(f".{uuid.uuid4().hex}.part")
    with part.open("wb") as file:
        result = subprocess.run(["ssh", "pi1", f"{CTR} export - {shlex.quote(name)}"], stdout=file)
    if result.returncode == 0 and part.exists():
        part.replace(archive)
