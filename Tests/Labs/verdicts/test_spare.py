"""The sandbox that `watch` restores before a section is saved, on the one machine of the folder `night`."""

import json
import os
import subprocess
import time
from pathlib import Path

import pytest

LAB = Path(__file__).parent / "night"
SPARE = "ready for the next saved section"

pytestmark = pytest.mark.lab(minutes=2)


def wait_for(find):
    deadline = time.monotonic() + 300
    while not (found := find()):
        assert time.monotonic() < deadline
        time.sleep(1)
    return found


@pytest.fixture(scope="module")
def watched(new_project, host, tmp_path_factory):
    """A project under `watch` on a host with room for two sandboxes, and the file with all that `watch` prints."""
    host["DRILL_SANDBOXES"] = "2"
    project, log = new_project(LAB), tmp_path_factory.mktemp("watch") / "log"
    with log.open("w") as file:
        watch = subprocess.Popen(
            [os.environ["DRILLCTL"], "watch"], cwd=project.folder, env=host, stdout=file, stderr=file
        )
    yield project, log
    watch.terminate()
    watch.wait(120)
    print(log.read_text())


@pytest.fixture
def sandboxes(watched, drillctl):
    """Lists the ids of the sandboxes whose purpose contains a text."""

    def find(purpose=""):
        return {lab["id"] for lab in json.loads(drillctl(watched[0], "list", "--json")) if purpose in lab["purpose"]}

    return find


def save(watched, sandboxes):
    """Edits a section, waits for its pass, and returns the sandboxes that were there in between."""
    project, log = watched
    read, seen = len(log.read_text()), set()
    project.edit("RECOVERY.md", "| tail -n 1", "| cat | tail -n 1")

    def verdict():
        now = sandboxes()
        _, found, said = log.read_text()[read:].partition("Newest / notes deleted: ")
        if not found:
            seen.update(now)
        return said

    assert wait_for(verdict).startswith("passed")
    return seen


def test_the_spare_gives_way_to_a_run_and_is_used_for_a_saved_section(watched, sandboxes, drillctl):
    wait_for(lambda: sandboxes(SPARE))
    assert "1 passed" in drillctl(watched[0], "run", "Careful")
    (standing,) = sandboxes()
    assert len(save(watched, sandboxes)) == 2

    (spare,) = wait_for(lambda: sandboxes(SPARE))
    assert save(watched, sandboxes) == {standing, spare}
