"""The project `charts`: a root repository whose manifest `init` drafts, and one for each of two apps.

As a program, it makes the project with one change of Tests/Cases/charts.py, and prints the folder to apply it in.
"""

import fcntl
import hashlib
import os
import shutil
import subprocess
import sys
import tempfile
from contextlib import contextmanager
from pathlib import Path

from Tests.Cases.charts import CHANGES
from Tests.Labs.project import CACHE, PROJECTS, Project
from Tests.Labs.world import save_image, shell

SOURCE = PROJECTS / "charts"
REPOSITORIES = ("fleet", "links", "shop")
#: The cache keeps a deployed lab only for the same path and the same archives, and a deployment takes minutes.
PLACE = Path(f"/var/tmp/recovery-drills-charts-{os.getuid()}")
IMAGES = {
    "links:1.2.3": (["links"], {"Cmd": ["/links"]}),
    "links:1.2.4": (["links", "release"], {"Cmd": ["/links"]}),
    "tools:1": (["programs"], {}),
    "guest:1": (["programs"], {"User": "1000"}),
}


def built():
    """The folder with the `images`, and with the `programs` of the shop's image. It is made once for its sources."""
    sources = b"".join(file.read_bytes() for file in sorted((SOURCE / "images").iterdir()))
    folder = CACHE / "test-images" / hashlib.sha256(sources + str(IMAGES).encode()).hexdigest()[:16]
    if not folder.exists():
        folder.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=folder.parent) as name:
            scratch = Path(name)
            shell(f"bash {SOURCE}/images/build.sh && mkdir result && mv programs result", scratch)
            for image, (layers, settings) in IMAGES.items():
                archive = scratch / "result/images" / f"{image.replace(':', '-')}.tar"
                save_image(f"git.acme.test/acme/{image}", archive, scratch, layers, Env=["PATH=/bin"], **settings)
            (scratch / "result").rename(folder)
    return folder


class Charts(Project):
    """Its `folder` is the repository `fleet`, and the other two are beside it."""

    def __init__(self):
        self.folder = PLACE / "fleet"
        # Another signing key would be another file of the deployment.
        self.variables = {"CI": "true", "XDG_CONFIG_HOME": str(PLACE / "config")}
        for name in REPOSITORIES:
            shutil.rmtree(PLACE / name, ignore_errors=True)
            self.current_folder = Path(shutil.copytree(SOURCE / name, PLACE / name))
            self.git("init", "--quiet", "--initial-branch=main")
            self.git("remote", "add", "origin", f"https://git.acme.test/acme/{name}")
        shutil.copytree(built() / "programs", PLACE / "shop/vendor", symlinks=True)
        self.work_in("fleet")
        self.drillctl("init", status=0)
        self.complete_draft(self.folder / "drills/sandbox")
        self.commit_all()

    def complete_draft(self, profile):
        shutil.copytree(built() / "images", profile / "images")
        shutil.copy(SOURCE / "old-data.sh", profile)
        self.edit(profile / "profile.yml", None, "\nprovision:\n  - run: bash -e drills/sandbox/old-data.sh\n")
        # A secret of another app, and a kind that a change adds.
        self.edit(profile / "stand-ins.yml", "\nvault:\n", "\nvault:\n  kvv2/erp/config: {api-key: stand-in}\n")
        self.edit(profile / "stand-ins.yml", "\nkinds:\n", "\nkinds:\n  - monitoring.coreos.com/v1/ServiceMonitor\n")

    def commit_all(self):
        for name in reversed(REPOSITORIES):
            self.work_in(name)
            self.commit()

    def work_in(self, repository=None):
        """Runs the next commands in that repository, or else in the first one that has edits."""
        status = ["git", "status", "--porcelain"]
        edited = (name for name in REPOSITORIES if subprocess.check_output(status, cwd=PLACE / name))
        self.current_folder = PLACE / (repository or next(edited))


@contextmanager
def charts_project():
    """Waits until nobody else uses the project."""
    PLACE.mkdir(exist_ok=True)
    with open(PLACE / "lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield Charts()


if __name__ == "__main__":
    with charts_project() as project:
        for edit in CHANGES[sys.argv[1]]:
            project.edit(*edit)
        project.work_in()
        print(project.current_folder)
