import os
import shutil
import subprocess
import tempfile

import pytest

from Tests.Labs import cases
from Tests.Labs.charts import charts_project
from Tests.Labs.project import DRILLCTL, PROJECTS, TOP, Project
from Tests.Labs.world import World


@pytest.fixture(scope="module", autouse=True)
def own_host(tmp_path_factory):
    """Gives each file its own sandboxes, key and settings. Only the cache is the user's."""
    if not os.access(DRILLCTL, os.X_OK):
        pytest.exit(f"{DRILLCTL} is missing: run `make build`, or set DRILLCTL", returncode=2)
    with tempfile.TemporaryDirectory(dir="/var/tmp") as runs, pytest.MonkeyPatch.context() as patch:
        for name in ("DRILL_PROFILE", "DRILL_PROVIDER", "DRILL_ROOT", "DRILL_EVIDENCE", "CLUSTER_RECOVERY", "KEEP"):
            patch.delenv(name, raising=False)
        patch.setenv("DRILL_RUNS", runs)
        for name in ("XDG_CONFIG_HOME", "XDG_STATE_HOME"):
            patch.setenv(name, str(tmp_path_factory.mktemp("home")))
        yield


@pytest.fixture(scope="session")
def new_project(tmp_path_factory):
    """Copies a project of Tests/Projects, or makes one of some files, which are given by their names."""

    def copy(source):
        folder = tmp_path_factory.mktemp("project")
        if source == "cluster":
            subprocess.run(["git", "checkout-index", "--all", f"--prefix={folder}/source/"], cwd=TOP, check=True)
            shutil.rmtree(folder / "source/Tests")
            source = {".drill-profile": "cluster\n"}
        if isinstance(source, str):
            return Project(PROJECTS / source, folder)
        for name, text in source.items():
            (folder / "source" / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / "source" / name).write_text(text)
        return Project(folder / "source", folder)

    return copy


@pytest.fixture
def charts():
    with charts_project() as project:
        yield project


@pytest.fixture
def check_row(new_project, tmp_path, request):
    def check(name):
        lab = cases.ROWS[name]["lab"]
        project = request.getfixturevalue("charts") if lab == "charts" else new_project(lab)
        return cases.check(name, project, tmp_path, renews=request.config.option.record)

    return check


@pytest.fixture(scope="session")
def world(tmp_path_factory):
    world = World(tmp_path_factory.mktemp("world"))
    yield world
    world.process.communicate()
