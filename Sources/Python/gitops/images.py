"""Loads the user's image archives into the nodes, and keeps pulled images on the host for the next restore."""

import os
import platform
import re
import shlex
import subprocess
import tempfile
import uuid
from collections.abc import Iterator
from pathlib import Path
from typing import IO, Any

from . import large_ids
from .kube import Failure, Kube, Object, path_of
from .project import Project, digest, recall, remembered, run

# drillctl mounts both folders.
OWN, PULLED = Path("/images/own"), Path("/images/pulled")
PROCESSOR = "arm64" if platform.machine() == "aarch64" else "amd64"
#: Without it, containerd also wants the 32-bit parts of an image, which no archive of one platform has.
PLATFORM = f"linux/{PROCESSOR}"


def full_name(image: str) -> str:
    """An image's name as containerd spells it, which drops a tag beside a digest."""
    first, slash, _ = image.partition("/")
    if not (slash and re.search(r"[.:]|^localhost$", first)):
        image = f"docker.io/{image}"
    image = re.sub(r":[^/@]+@", "@", re.sub(r"^docker\.io/(?=[^/]+$)", "docker.io/library/", image))
    return image if ":" in image.rpartition("/")[2] else f"{image}:latest"


def repository(name: str) -> str:
    """A full name without its tag or digest."""
    return re.sub(r"(@\w+)?:[^/:]+$", "", name)


def command(node: str, *arguments: str) -> list[str]:
    return ["ssh", node, shlex.join(["sudo", "ctr", "--namespace=k8s.io", *arguments])]


def ctr(node: str, *arguments: str, **options: Any) -> str:
    return run(*command(node, *arguments), **options)


def tag(nodes: list[str], name: str, *others: str) -> None:
    for node in nodes:
        ctr(node, "images", "tag", "--force", name, *others)


def import_archive(nodes: list[str], archive: Path) -> list[str]:
    """Gives each node its images, since a pod may move when nothing can be pulled. Returns their names."""
    names = []
    for node in nodes:
        with archive.open("rb") as file:
            arguments = command(node, "images", "import", f"--platform={PLATFORM}", "-")
            result = subprocess.run(arguments, stdin=file, capture_output=True, text=True)
        names = re.findall(r"unpacking (\S+)", result.stdout)
        if result.returncode and names and large_ids.are_refused(result.stderr):
            # All its images are stored by now, and the kubelet unpacks the later ones itself.
            shrink_ids(names[-1], node, [node])
        elif result.returncode:
            raise Failure(" ".join(result.stderr.split()).removeprefix("ctr: "))
    return names


def shrink_ids(name: str, source: str, nodes: list[str]) -> None:
    """Replaces an image by a copy that a container machine can unpack and run."""
    copy = f"sandbox.invalid/small-ids:{digest(name)[:16]}"
    with tempfile.TemporaryFile() as old, tempfile.TemporaryFile() as new:
        if not export(source, name, old):
            raise Failure(f"{name} has ids above 65535, and could not be copied with smaller ones")
        old.seek(0)
        large_ids.copy_image(old, new, copy)
        for node in nodes:
            new.flush()
            os.lseek(new.fileno(), 0, os.SEEK_SET)
            ctr(node, "images", "import", "-", stdin=new)
    tag(nodes, copy, name)


def export(node: str, name: str, file: IO[bytes]) -> bool:
    arguments = command(node, "images", "export", f"--platform={PLATFORM}", "-", name)
    return subprocess.run(arguments, stdout=file).returncode == 0


def restore(project: Project) -> None:
    for archive in PULLED.glob("*.tar"):
        try:
            import_archive(project.nodes, archive)
        except Failure:
            # The kubelet pulls that image again.
            archive.unlink(missing_ok=True)


def load_own(project: Project) -> list[str]:
    """Loads the archives that are new or have changed, and returns the names of their images."""
    names = []
    with remembered("archives") as loaded:
        for archive in sorted(OWN.glob("*.tar")):
            version = f"{archive.name} {archive.stat().st_mtime_ns}"
            if version not in loaded:
                loaded[version] = load(archive, project)
                names += loaded[version]
    with remembered("adapted images") as adapted:
        for outdated in [name for name in adapted if repository(name) in map(repository, names)]:
            del adapted[outdated]
    return names


def load(archive: Path, project: Project) -> list[str]:
    try:
        names = import_archive(project.nodes, archive)
    except Failure as error:
        raise Failure(f"images/{archive.name} is no archive of `docker save` for {PLATFORM}: {error}") from None
    if not names:
        raise Failure(f"images/{archive.name} has no image with a name for {PLATFORM}; save it by its name and tag")
    # The lab's copy of a chart has the lab's address in place of a registry's, if PostgreSQL has the same.
    for name in names:
        if project.in_lab(name) != name:
            tag(project.nodes, name, project.in_lab(name))
    return [project.in_lab(name) for name in names]


def own_images() -> list[str]:
    """The newest come last."""
    return [name for names in recall("archives").values() for name in names]


def own_image_for(pinned: str) -> str | None:
    return next((name for name in reversed(own_images()) if repository(name) == repository(pinned)), None)


def containers(pod: Object) -> Iterator[tuple[str, Object]]:
    """The image and the status of each."""
    states = pod["status"].get("containerStatuses", []) + pod["status"].get("initContainerStatuses", [])
    for container in pod["spec"]["containers"] + pod["spec"].get("initContainers", []):
        yield full_name(container["image"]), next((one for one in states if one["name"] == container["name"]), {})


def placed(pods: list[Object]) -> Iterator[tuple[str, str, Object]]:
    """The node, the image and the status of each container."""
    return ((pod["spec"].get("nodeName", ""), *one) for pod in pods for one in containers(pod))


def replace(kube: Kube, pod: Object) -> None:
    if pod["metadata"].get("ownerReferences"):
        kube.delete(path_of(pod))


def is_stuck(state: Object) -> bool:
    return bool(re.search("ImagePullBackOff|ErrImagePull", str(state)))


def restart_pods(kube: Kube, loaded: list[str]) -> None:
    """Replaces the pods whose image was just loaded, and those that would wait minutes before their next pull."""
    for pod in kube.all("v1", "Pod"):
        if any(name in loaded or is_stuck(state) for name, state in containers(pod)):
            replace(kube, pod)


def adapt(kube: Kube, project: Project, pods: list[Object]) -> set[str]:
    """Replaces the pods whose image is the user's own but pinned by digest, or has large ids. Returns those images."""
    with remembered("adapted images") as adapted:
        changed = set()
        for node, name, state in placed(pods):
            done = adapted.get(name)
            if not done and "@" in name and name not in own_images() and (own := own_image_for(name)):
                tag(project.nodes, own, name)
                adapted[name] = "pinned"
                changed.add(name)
            elif (
                done != "shrunk"
                and name not in changed
                and not state.get("ready")
                and large_ids.are_refused(str(state))
            ):
                adapted[name] = "shrunk"
                if is_stuck(state):
                    ctr(node, "content", "fetch", f"--platform={PLATFORM}", name)
                shrink_ids(name, node, project.nodes)
                changed.add(name)
    for pod in pods:
        if any(name in changed for name, _ in containers(pod)):
            replace(kube, pod)
    return changed


def keep_pulled(kube: Kube, project: Project) -> None:
    own = own_images() + [name for image in recall("own images").values() for name in image["names"]]
    for node, name, state in placed(kube.all("v1", "Pod")):
        archive = PULLED / f"{digest(name)}.tar"
        is_own = name in own or ("@" in name and own_image_for(name))
        if state.get("imageID") and not is_own and not archive.exists():
            keep(node, name, archive)
            if archive.exists():
                import_archive([other for other in project.nodes if other != node], archive)


def keep(node: str, name: str, archive: Path) -> None:
    """Other sandboxes read the folder, so an archive appears complete or not at all."""
    for unfinished in PULLED.glob(f"{archive.stem}.*.part"):
        unfinished.unlink(missing_ok=True)
    part = archive.with_suffix(f".{uuid.uuid4().hex}.part")
    with part.open("wb") as file:
        is_complete = export(node, name, file)
    if is_complete and part.exists():
        part.replace(archive)
