"""The project `invoices`: an ERP's chart and runbook as their owner wrote them, and a small app in place of the ERP."""

import fcntl
import hashlib
import os
import shutil
import tempfile
from contextlib import contextmanager
from pathlib import Path

from charts_project import ARCHIVES
from user_project import Project
from world import save_image, shell

SOURCE = Path(__file__).with_name("invoices")
#: The cache keeps a deployed lab only for the same path and the same archives.
PLACE = Path(f"/var/tmp/recovery-drills-invoices-{os.getuid()}")
MANIFEST, RUNBOOK = "drills/sandbox/profile.yml", "CLUSTER_RECOVERY.md"
IMAGES = {"dolibarr:22.0.4": ["tools", "app"], "pgtools:16": ["tools"]}
SETTINGS = {"Cmd": ["/entrypoint"], "Env": ["PATH=/bin"]}


def archives():
    """The folder with the images. A host's `pg_dump` may be too old for the lab's server, so they get the lab's."""
    sources = b"".join(file.read_bytes() for file in sorted((SOURCE / "image").rglob("*")) if file.is_file())
    folder = ARCHIVES / hashlib.sha256(sources).hexdigest()[:16]
    if not folder.exists():
        cache = Path(os.environ.get("DRILL_CACHE", ARCHIVES.parent))
        postgresql = next(cache.glob("tools/conda-*/machines/opt/postgresql"))
        ARCHIVES.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=ARCHIVES) as name:
            scratch = Path(name)
            shell(f"bash {SOURCE}/image/build.sh {postgresql}", scratch)
            for image, layers in IMAGES.items():
                archive = scratch / "images" / f"{image.replace(':', '-')}.tar"
                save_image(f"git.acme.test/acme/{image}", archive, scratch, layers, **SETTINGS)
            (scratch / "images").rename(folder)
    return folder


class Invoices(Project):
    """Its `folder` is the repository `fleet` after the first `init`, with the images and the script of old data."""

    def __init__(self):
        for name in ("erp", "fleet"):
            shutil.rmtree(PLACE / name, ignore_errors=True)
            self.folder = self.current_folder = Path(shutil.copytree(SOURCE / name, PLACE / name))
            self.git("init", "--quiet", "--initial-branch=main")
            self.git("remote", "add", "origin", f"https://git.acme.test/acme/{name}")
            self.commit()
        self.run_once("init")
        shutil.copytree(archives(), self.folder / "drills/sandbox/images")
        shutil.copy(SOURCE / "old-data.sh", self.folder / "drills/sandbox")
        with (self.folder / MANIFEST).open("a") as manifest:
            manifest.write("\nprovision:\n  - run: bash -e drills/sandbox/old-data.sh\n")
        self.commit()


@contextmanager
def invoices_project():
    """Waits until no other test uses the project."""
    PLACE.mkdir(exist_ok=True)
    with open(PLACE / "lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield Invoices()
