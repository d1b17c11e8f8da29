"""The project `charts`, in which `shop` also has its source and a Dockerfile, and whose manifest `init` drafts.

As a program, it makes the project with one change of releases_changes.py, and prints the folder to apply it in.
"""

import fcntl
import os
import shutil
import sys
import tempfile
from contextlib import contextmanager
from pathlib import Path

import office_changes
from charts_project import ARCHIVES, REPOSITORIES, SOURCE, Charts, archives
from releases_changes import CHANGES
from world import shell

PLACE = Path(f"/var/tmp/recovery-drills-releases-{os.getuid()}")
MANIFEST = "drills/sandbox/profile.yml"
DOCKERFILE = """FROM scratch AS programs
COPY vendor/ /

FROM programs
COPY app/ /
RUN sh -n /start
ENV PATH=/bin
CMD ["/start"]
"""
MIGRATE = 'for file in /migrations/*.sql; do psql -q -v ON_ERROR_STOP=1 -c "set role shop_role" -f "$file"; done\n'


def programs():
    """The folder with the programs of the shop's image, so that its build needs no download."""
    folder = ARCHIVES / f"{archives().name}-programs"
    if not folder.exists():
        with tempfile.TemporaryDirectory(dir=ARCHIVES) as scratch:
            shell(f"bash {SOURCE}/images/build.sh && rm -r shop/start shop/www && mv shop {folder}", scratch)
    return folder


class Releases(Charts):
    place = PLACE

    def __init__(self):
        for name in REPOSITORIES:
            shutil.rmtree(PLACE / name, ignore_errors=True)
            drafted = shutil.ignore_patterns("drills", ".gate", "RECOVERY_MAP.md", ".gitignore")
            self.folder = Path(shutil.copytree(SOURCE / name, PLACE / name, ignore=drafted))
            self.git("init", "--quiet", "--initial-branch=main")
            self.git("remote", "add", "origin", f"https://git.acme.test/acme/{name}")
        self.add_source(PLACE / "shop")
        self.folder = self.current_folder = PLACE / "fleet"
        self.run_once("init")
        shutil.copy(SOURCE / "fleet/drills/sandbox/old-data.sh", self.folder / "drills/sandbox")
        with (self.folder / MANIFEST).open("a") as manifest:
            manifest.write("\nprovision:\n  - run: bash -e drills/sandbox/old-data.sh\n")
        (self.folder / "drills/sandbox/images").mkdir()
        shutil.copy2(archives() / "links-1.2.3.tar", self.folder / "drills/sandbox/images")
        for name in REPOSITORIES:
            self.commit_in(name)

    def start(self, *arguments, **variables):
        """The signing key of this host's user stays as it is."""
        return super().start(*arguments, **{"XDG_CONFIG_HOME": str(PLACE / "config")} | variables)

    @staticmethod
    def add_source(shop):
        shutil.copytree(programs(), shop / "vendor", symlinks=True)
        shutil.copytree(SOURCE / "images/shop", shop / "app")
        (shop / "app/migrations").mkdir()
        (shop / "app/migrations/001.sql").write_text("create index if not exists orders_item on orders (item);\n")
        start = shop / "app/start"
        start.write_text(start.read_text().replace("exec httpd", MIGRATE + "exec httpd"))
        (shop / "README.md").write_text("# The shop\n")
        (shop / "Dockerfile").write_text(DOCKERFILE)


@contextmanager
def releases_project():
    """Waits until no other test uses the project."""
    PLACE.mkdir(exist_ok=True)
    with open(PLACE / "lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield Releases()


if __name__ == "__main__":
    with releases_project() as project:
        office_changes.make(sys.argv[1], project, CHANGES)
        print(PLACE / project.edited_repository())
