"""A user's three repositories, and the commands that he runs in them."""

import os
import re
import shutil
import signal
import subprocess
import time
from contextlib import contextmanager

from world import LAB, shell

DRILLCTL = os.environ["DRILLCTL"]
MANIFEST = "drills/sandbox/profile.yml"
COMMIT = "git add --all && git -c user.name=t -c user.email=t@example.org commit --quiet --message m"


class Output:
    """What a command in the background prints."""

    def __init__(self, process, file):
        self.process, self.file, self.read = process, file, 0

    @classmethod
    def of(cls, process, file):
        """Follows a process whose output is a pipe."""
        with file.open("w") as log:
            subprocess.Popen(["cat"], stdin=process.stdout, stdout=log)
        return cls(process, file)

    def until(self, pattern, seconds=120):
        """The first line with this pattern that has not been read."""
        deadline = time.monotonic() + seconds
        while not (match := re.search(f".*({pattern}).*\n", text := self.file.read_text()[self.read :])):
            assert time.monotonic() < deadline and self.process.poll() is None, f"no `{pattern}` in:\n{text}"
            time.sleep(0.05)
        print(text[: match.end()], end="")
        self.read += match.end()
        return match[0]

    def result(self):
        return self.until(": (healthy in|UNHEALTHY|NOT APPLIED|INVALID)")


class Project:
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

    @contextmanager
    def running(self, *arguments):
        log = self.top.parent / f"{arguments[0]}.log"
        with log.open("w") as file:
            process = subprocess.Popen([*self.world.entering(self.top), DRILLCTL, *arguments], stdout=file, stderr=file)
        try:
            yield Output(process, log)
        finally:
            process.send_signal(signal.SIGTERM)
            process.wait(120)


def make_project(folder, world, base="one-node"):
    for name in ("factory", "tools", "webapp"):
        shutil.copytree(LAB / name, folder / name)
        origin = f"https://gitea.acme.test/acme-org/{name}"
        shell(f"git init --quiet --initial-branch=main && git remote add origin {origin} && {COMMIT}", folder / name)
    project = Project(folder / "factory", world)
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
