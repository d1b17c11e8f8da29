"""What the build of an image reaches, what it takes from its cache, and whom its failure is blamed on.

A build that fails starts no machine, so `apply` answers within seconds.
"""

import json
import shutil
import subprocess
import tarfile
from pathlib import Path

import pytest

from Tests.Labs.factory import COMMIT, DRILLCTL, MANIFEST, ProjectInWorld, new_folder
from Tests.Labs.project import PROJECTS
from Tests.Labs.world import shell

BASE = "FROM scratch AS base\nCOPY busybox/ /\n"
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

#: A last step that puts a file into the verdict.
SHOW = "RUN cat /seen; false\n"
#: Steps that bring the text of the file `source`, or of VALUE, into /seen.
READERS = {
    "a mount without a type": "RUN --mount=target=/m cp /m/source /seen\n",
    "a mount of a link": "RUN --mount=type=bind,source=link,target=/m cp /m /seen\n",
    "a mount whose source is a variable": "ENV S=source\nRUN --mount=source=$S,target=/m cp /m /seen\n",
    "a variable in a setting": "ARG V=VALUE\nENV SEEN=$V\nFROM base\nRUN echo $SEEN >/seen\n",
}


@pytest.fixture(scope="module")
def built(tmp_path_factory, world):
    project = ProjectInWorld(shutil.copytree(PROJECTS / "one-chart", new_folder(tmp_path_factory) / "notes"), world)
    with tarfile.open(world.folder / "busybox.tar") as layer:
        layer.extractall(project.top / "busybox")
    project.write("Dockerfile", BASE)
    project.write(".gitignore", "dist/\n")
    shell("git init --quiet && git remote add origin https://gitea.acme.test/acme-org/notes", project.top)
    shell(f"{DRILLCTL} init", project.top)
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
    (file,) = project.top.glob("evidence/latest/*/*/local/full-verdict.json")
    return json.loads(file.read_text())


def script(relay, key):
    lines = (f"({line}) 2>&1 | grep -q this-is-prod && echo reached: {name}" for name, line in ATTEMPTS.items())
    return "\n".join(lines).replace("RELAY", relay).replace("KEY", str(key)) + f"\necho tried {len(ATTEMPTS)}\n"


@pytest.mark.core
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


@pytest.mark.core
def test_a_registry_that_is_not_listed_is_unproven_and_a_listed_one_is_pulled(built):
    verdict = verdict_on(built, "# The base.\nFROM registry.upstream.test/library/busybox:1\n")
    assert verdict["result"] == "unproven" and "Dockerfile:2: `FROM registry.upstream.test" in verdict["reason"]
    assert "add under `downloads`: hosts: [registry.upstream.test]" in verdict["reason"]

    assert "hosts: [docker-hub]" in verdict_on(built, "FROM busybox:1\n")["reason"]

    verdict = verdict_on(built, "FROM other.upstream.test/library/busybox:1\nRUN echo it was \\\n  pulled; false\n")
    assert verdict["result"] == "failed" and "Dockerfile:2: " in verdict["reason"], verdict["reason"]
    assert "; it was pulled;" in verdict["reason"]


@pytest.mark.core
def test_a_listed_host_that_gives_no_answer_is_unproven(built):
    verdict = verdict_on(built, BASE + "RUN wget -qO- http://other.upstream.test/release.tar\n")
    assert verdict["result"] == "unproven" and "got no answer from other.upstream.test:80" in verdict["reason"]


def seen_in(verdict):
    return verdict["reason"].partition("false` fails; ")[2].partition("; exit status")[0]


@pytest.mark.parametrize("steps", READERS.values(), ids=READERS)
def test_an_edit_is_never_hidden_by_the_cache(built, steps):
    if not (built.top / "link").is_symlink():
        (built.top / "link").symlink_to("source")
    for value in ("old", "new"):
        built.write("source", value + "\n")
        assert seen_in(verdict_on(built, BASE + steps.replace("VALUE", value) + SHOW)) == value


def test_a_step_runs_again_only_if_the_stage_that_it_mounts_differs(built):
    stages = BASE + "FROM base AS made\nCOPY source /made\nFROM base\n"
    mount = "RUN --mount=type=bind,from=made,target=/m cat /m/made /proc/sys/kernel/random/uuid | xargs >/seen\n"
    built.write("source", "old\n")
    first = seen_in(verdict_on(built, stages + mount + SHOW))
    built.write("other", "edited\n")
    assert first.startswith("old ") and seen_in(verdict_on(built, stages + mount + SHOW)) == first

    built.write("source", "new\n")
    # This puts the new stage into the cache.
    verdict_on(built, stages + "COPY --from=made /made /seen\n" + SHOW)
    assert seen_in(verdict_on(built, stages + mount + SHOW)).startswith("new ")


def test_a_registrys_limit_is_unproven(built):
    verdict = verdict_on(built, "FROM other.upstream.test/library/limited:1\n")
    assert verdict["result"] == "unproven" and "run this again later" in verdict["reason"], verdict["reason"]


def test_a_host_that_the_build_can_do_without_hides_no_error(built, request):
    verdict = verdict_on(built, BASE + "RUN wget -q http://usage.test/ || true\nRUN echo no rule; false\n")
    assert verdict["result"] == "failed" and "usage.test" not in verdict["reason"], verdict["reason"]

    quiet = "RUN wget -q http://counter.test/ 2>/dev/null"
    assert verdict_on(built, f"{BASE}{quiet}\n")["result"] == "unproven"

    built.write("Dockerfile", f"{BASE}{quiet}; true\n")
    shell(COMMIT, built.top)
    request.addfinalizer(lambda: shell("git reset --quiet HEAD~", built.top))
    assert verdict_on(built, f"{BASE}{quiet}; echo no rule; false\n")["result"] == "failed"


@pytest.mark.parametrize(
    "steps",
    [
        "RUN --mount=type=secret,id=token,env=TOKEN true",
        "COPY --chmod=+x Dockerfile /x\nRUN test -x /x",
        "COPY .git /repository\nRUN test -s /repository/refs/tags/v0.0.0",
        "COPY Dockerfile /x\nRUN test $(date -r /x +%Y) -gt 1980",
    ],
    ids=["a secret as a variable", "a symbolic mode", "the repository", "the time of files"],
)
def test_what_docker_builds_is_built(built, steps):
    assert seen_in(verdict_on(built, f"{BASE}{steps} && echo built >/seen\n{SHOW}")) == "built"


@pytest.mark.parametrize(
    ("step", "result"),
    [
        ("COPY --chmod=u+x Dockerfile /x", "unproven"),
        ("RUN --mount=type=secret,id=token cat /run/secrets/token", "unproven"),
        ("COPY missing /x", "failed"),
        ("COPY dist/ /x", "unproven"),
        ("RUN --mount=source=missing,target=/x true", "failed"),
    ],
)
def test_only_what_docker_refuses_too_is_a_mistake(built, step, result):
    verdict = verdict_on(built, f"{BASE}{step}\n")
    assert verdict["result"] == result and "Dockerfile:3: " in verdict["reason"], verdict["reason"]


def test_progress_names_the_step_and_the_log_is_this_builds(built):
    log = Path(verdict_on(built, BASE + "RUN false\n")["reason"].rpartition(" is in ")[2].rstrip("."))
    built.write("Dockerfile", BASE + "RUN echo begun; sleep 100\n")
    with built.running("apply") as output:
        output.until("so far; Dockerfile:3: RUN echo begun; sleep 100")
        assert log.read_text().endswith("\nbegun\n")


@pytest.mark.core
def test_the_cache_lists_the_layers(built):
    listed = subprocess.check_output([DRILLCTL, "cache", "list"], text=True)
    sizes = [line.split()[3] for line in listed.splitlines() if line.startswith("layers ")]
    assert sizes and float(sizes[0]) > 0
