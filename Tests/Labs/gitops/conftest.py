"""One project, and one `drillctl watch` on it that all tests of test_loop.py share."""

import time

import pytest
from gitops_project import make_project
from world import World


@pytest.fixture(scope="session")
def world(tmp_path_factory):
    world = World(tmp_path_factory.mktemp("world"))
    yield world
    world.process.communicate()


@pytest.fixture(scope="session")
def new_folder(tmp_path_factory):
    # A project at the path of an earlier one would have its pulled images.
    return lambda: tmp_path_factory.mktemp(f"repositories-{time.time_ns()}")


@pytest.fixture(scope="session")
def project(new_folder, world):
    return make_project(new_folder(), world)


@pytest.fixture(scope="module")
def watch(project):
    with project.running("watch") as output:
        # Other sandboxes of this host may come first.
        output.until("up with profile", 900)
        output.until(": healthy (in|again)")
        yield output
