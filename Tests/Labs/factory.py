"""The three repositories of the project `factory`, whose commands run in the network of world.py."""

import shutil
import subprocess
import time

from Tests.Labs.project import DRILLCTL, running
from Tests.Labs.world import LAB, shell

MANIFEST = "drills/sandbox/profile.yml"
COMMIT = "git add --all && git -c user.name=t -c user.email=t@example.org commit --quiet --message m"


class ProjectInWorld:
    def __init__(self, top, world):
        self.top, self.world = top, world

    def run(self, *command, status=0, **options):
        """Runs a command in the world's network."""
        result = subprocess.run([*self.world.entering(self.top), *command], capture_output=True, text=True, **options)
        assert result.returncode == status, result.stdout + result.stderr
        return result.stdout

    def on_node(self, script, **options):
        return self.run(DRILLCTL, "ssh", "pi1", f"sudo KUBECONFIG=/etc/gitops/kubeconfig {script}", **options).strip()

    def as_operator(self, script):
        return self.run(DRILLCTL, "shell", "--", "sh", "-c", script).strip()

    def page(self, host):
        return self.on_node(f"curl -sk --connect-to ::pi1: https://{host}")

    def write(self, file, text):
        (self.top / file).parent.mkdir(parents=True, exist_ok=True)
        (self.top / file).write_text(text)

    def edit(self, file, old, new):
        text = (self.top / file).read_text()
        assert old in text
        self.write(file, text.replace(old, new, 1))

    def running(self, *arguments):
        return running([*self.world.entering(self.top), DRILLCTL, *arguments])


def new_folder(tmp_path_factory):
    """A project at the path of an earlier one would have its pulled images."""
    return tmp_path_factory.mktemp(f"repositories-{time.time_ns()}")


def make_project(tmp_path_factory, world, base="one-node"):
    folder = new_folder(tmp_path_factory)
    for name in ("factory", "tools", "webapp"):
        shutil.copytree(LAB / name, folder / name)
        origin = f"https://gitea.acme.test/acme-org/{name}"
        shell(f"git init --quiet --initial-branch=main && git remote add origin {origin} && {COMMIT}", folder / name)
    project = ProjectInWorld(folder / "factory", world)
    # These two download tools and packages, which the world does not have.
    project.said = shell(f"{DRILLCTL} init 2>&1", project.top)
    # Its image is given as an archive.
    project.edit(MANIFEST, "images:\n  gitea.acme.test/acme-org/webapp: clones/webapp\n", "")
    for name in ("tools", "webapp"):
        assert (folder / name / ".gate/project.yml").exists()
        shell(COMMIT, folder / name)
    project.edit(MANIFEST, "base: one-node", f"base: {base}")
    shell(f"{DRILLCTL} checkpoint", project.top)
    project.write("drills/sandbox/world.pem", (world.folder / "ca.pem").read_text())
    project.edit(MANIFEST, "gitops:\n", "gitops:\n  authorities: drills/sandbox/world.pem\n")
    world.save_image("gitea.acme.test/acme-org/webapp:latest", project.top / "drills/sandbox/images/webapp.tar")
    return project
