"""The example's script that pulls each image once, with containerd and a registry. `k3s` is a stand-in."""

import shutil
import tarfile
import threading
import time
from http.server import ThreadingHTTPServer
from pathlib import Path

import pytest

from Tests.Labs.project import PROJECTS, TOP, Project
from Tests.Labs.world import Blobs, Upstream

SCRIPT = TOP / "Examples/k3s-longhorn/drills/k3s-longhorn/plays/scripts/share-images.sh"


@pytest.fixture
def registry(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    blobs, images = Blobs(), {}
    for name in ("manager", "engine", "attacher", "unnamed"):
        with tarfile.open(f"{name}.tar", "w") as layer:
            layer.addfile(tarfile.TarInfo(name))
        images[name] = blobs[blobs.image(tmp_path, [name])["digest"]]
    with ThreadingHTTPServer(("127.0.0.1", 0), Upstream) as server:
        server.files = blobs | images
        threading.Thread(target=server.serve_forever).start()
        yield f"host.internal:{server.server_port}"
        server.shutdown()


def test_two_builds_of_two_machines_pull_each_image_once(registry, tmp_path):
    # A project at the path of an earlier one would have its images.
    project = Project(PROJECTS / "shared-images", tmp_path / str(time.time_ns()))
    shutil.copy(SCRIPT, project.folder)
    project.edit("drills/nodes/profile.yml", "MIRROR", registry)
    project.edit("k3s", "MIRROR", registry)

    def build():
        project.commit()
        with project.up():
            return [
                project.drillctl("ssh", node, "sudo ctr --namespace=k8s.io images list --quiet").split()
                for node in ("pi1", "pi2")
            ]

    named = ["docker.io/acme/engine:v1.2", "docker.io/acme/manager:v1.2", "quay.io/acme/attacher:3"]
    for names in build():
        assert {*named, "docker.io/acme/unnamed:1"} <= set(names)
    project.edit("drills/nodes/profile.yml", "sudo k3s crictl pull docker.io/acme/unnamed:1", "true")
    for names in build():
        assert {name for name in names if "acme" in name and "@" not in name} == set(named)
    pulls = [line for line in Path("requests.log").read_text().split() if "/manifests/" in line and ":" not in line]
    assert sorted(pull.split("/")[3] for pull in pulls) == ["attacher", "engine", "manager", "unnamed"]
