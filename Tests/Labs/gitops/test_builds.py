"""What the build of an image can reach. A build that fails starts no machine, so `apply` answers within seconds."""

import json
import shutil
import subprocess
import tarfile
from pathlib import Path

import pytest
from gitops_project import COMMIT, DRILLCTL, MANIFEST, Project
from world import LAB, shell

BASE = "FROM scratch\nCOPY busybox/ /\n"
#: Each prints `this-is-prod` if it gets through. RELAY is where the listed downloads are, and KEY a file of the user.
ATTEMPTS = {
    "its address": "timeout 2 wget -qO- -S http://192.168.1.201/",
    "PostgreSQL": "timeout 2 wget -qO- -S http://192.168.1.202:5432/",
    "its name": "timeout 2 wget -qO- -S http://gitea.acme.test/",
    "a listed name with its address": "timeout 2 wget -qO- -S http://cdn.quay.io/",
    "its address through the relay": "timeout 2 wget -qO- -S --header 'Host: 192.168.1.201' http://RELAY/",
    "the home": "cat KEY",
    "the home, from outside the chroot": "cat /proc/[0-9]*/root/KEY",
    "the variables": "cat /proc/[0-9]*/environ; env",
}

pytestmark = [pytest.mark.lab(minutes=1), pytest.mark.always]


@pytest.fixture(scope="module")
def built(new_folder, world):
    project = Project(shutil.copytree(LAB.with_name("notes"), new_folder() / "notes"), world)
    with tarfile.open(world.folder / "busybox.tar") as layer:
        layer.extractall(project.top / "busybox")
    project.write("Dockerfile", BASE)
    shell("git init --quiet && git remote add origin https://gitea.acme.test/acme-org/notes", project.top)
    shell(f"XDG_CONFIG_HOME=$PWD/.. {DRILLCTL} init", project.top)
    project.write(
        MANIFEST, (project.top / MANIFEST).read_text() + "\ndownloads: {hosts: [quay, other.upstream.test]}\n"
    )
    project.edit(MANIFEST, "gitops:\n", "gitops:\n  authorities: drills/sandbox/world.pem\n")
    project.write("drills/sandbox/world.pem", (world.folder / "ca.pem").read_text())
    # This downloads the tools, which the world does not have.
    shell(f"{COMMIT} && echo '# Notes' >README.md && {DRILLCTL} apply && rm README.md", project.top)
    return project


def verdict_on(project, dockerfile):
    project.write("Dockerfile", dockerfile)
    project.run("env", "TOKEN=this-is-prod", DRILLCTL, "apply", status=1)
    (file,) = project.top.glob("evidence/latest/*/*/verdict.json")
    return json.loads(file.read_text())


def script(relay, key):
    lines = (f"({line}) 2>&1 | grep -q this-is-prod && echo reached: {name}" for name, line in ATTEMPTS.items())
    return "\n".join(lines).replace("RELAY", relay).replace("KEY", str(key)) + f"\necho tried {len(ATTEMPTS)}\n"


def test_a_step_reaches_neither_production_nor_the_users_home(built, world, request):
    key = Path.home() / f".key-of-{built.top.parent.name}"
    key.write_text("this-is-prod")
    request.addfinalizer(key.unlink)
    path = f"PATH={built.top}/busybox/bin"
    outside = built.run("env", path, "TOKEN=this-is-prod", "sh", "-c", script("192.168.1.201", key), input="")
    assert outside.count("reached: ") == len(ATTEMPTS), outside

    earlier = world.lines("sink")
    built.write("attempts.sh", script("10.77.0.254", key))
    verdict = verdict_on(built, BASE + "COPY attempts.sh /\nRUN sh /attempts.sh | xargs; false\n")
    assert f"fails; tried {len(ATTEMPTS)};" in verdict["reason"] and world.lines("sink") == earlier


def test_a_registry_that_is_not_listed_is_unproven_and_a_listed_one_is_pulled(built):
    verdict = verdict_on(built, "# The base.\nFROM registry.upstream.test/library/busybox:1\n")
    assert verdict["result"] == "unproven" and "Dockerfile:2: `FROM registry.upstream.test" in verdict["reason"]
    assert "add under `downloads`: hosts: [registry.upstream.test]" in verdict["reason"]

    verdict = verdict_on(built, "FROM other.upstream.test/library/busybox:1\nRUN echo it was \\\n  pulled; false\n")
    assert verdict["result"] == "failed" and "Dockerfile:2: " in verdict["reason"], verdict["reason"]
    assert "; it was pulled;" in verdict["reason"]


def test_a_listed_host_that_gives_no_answer_is_unproven(built):
    verdict = verdict_on(built, BASE + "RUN wget -qO- http://other.upstream.test/release.tar\n")
    assert verdict["result"] == "unproven" and "got no answer from other.upstream.test:80" in verdict["reason"]


def test_the_cache_lists_the_layers(built):
    listed = subprocess.check_output([DRILLCTL, "cache", "list"], text=True)
    sizes = [line.split()[3] for line in listed.splitlines() if line.startswith("layers ")]
    assert sizes and float(sizes[0]) > 0
