"""The project `charts`: a root repository, and one for each of its two apps.

As a program, it makes the project with one change of charts_changes.py, and prints the folder to apply it in.
"""

import fcntl
import hashlib
import shutil
import subprocess
import sys
import tempfile
from contextlib import contextmanager
from pathlib import Path

import office_changes
from charts_changes import CHANGES
from user_project import Project
from world import save_image, shell

SOURCE = Path(__file__).with_name("charts")
REPOSITORIES = ("fleet", "links", "shop")
#: The cache keeps a deployed lab only for the same path and the same archives, and a deployment takes minutes.
PLACE = Path("/var/tmp/recovery-drills-charts")
ARCHIVES = Path.home() / ".cache/recovery-drills/test-images"
IMAGES = {
    "links:1.2.3": (["links"], "/links"),
    "links:1.2.4": (["links", "release"], "/links"),
    "shop:1": (["shop"], "/start"),
}


def archives():
    """The folder with the apps' images, which are built once for each version of their sources."""
    sources = b"".join(file.read_bytes() for file in sorted((SOURCE / "images").rglob("*")) if file.is_file())
    folder = ARCHIVES / hashlib.sha256(sources).hexdigest()[:16]
    if not folder.exists():
        ARCHIVES.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=ARCHIVES) as name:
            scratch = Path(name)
            shell(f"bash {SOURCE}/images/build.sh", scratch)
            for image, (layers, program) in IMAGES.items():
                archive = scratch / "images" / f"{image.replace(':', '-')}.tar"
                save_image(f"git.acme.test/acme/{image}", archive, scratch, layers, Cmd=[program], Env=["PATH=/bin"])
            (scratch / "images").rename(folder)
    return folder


class Charts(Project):
    """Its `folder` is the repository `fleet`, and the other two are beside it."""

    place = PLACE

    def __init__(self):
        for name in REPOSITORIES:
            shutil.rmtree(PLACE / name, ignore_errors=True)
            self.folder = Path(shutil.copytree(SOURCE / name, PLACE / name))
            self.git("init", "--quiet", "--initial-branch=main")
            self.git("remote", "add", "origin", f"https://git.acme.test/acme/{name}")
            self.commit()
        self.folder = self.current_folder = PLACE / "fleet"
        shutil.copytree(archives(), self.folder / "drills/sandbox/images", dirs_exist_ok=True)

    def work_in(self, repository):
        """Runs the next commands in that repository."""
        self.current_folder = self.place / repository

    def commit_in(self, repository):
        own, self.folder = self.folder, self.place / repository
        self.commit()
        self.folder = own

    def edited_repository(self):
        status = ["git", "status", "--porcelain"]
        return next(name for name in REPOSITORIES if subprocess.check_output(status, cwd=self.place / name))


@contextmanager
def charts_project():
    """Waits until no other test uses the project."""
    PLACE.mkdir(exist_ok=True)
    with open(PLACE / "lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield Charts()


if __name__ == "__main__":
    with charts_project() as project:
        office_changes.make(sys.argv[1], project, CHANGES)
        print(PLACE / project.edited_repository())
