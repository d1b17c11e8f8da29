"""The spare lab that a command leaves for the next one, and the one that `watch` keeps for a saved section."""

import json
import os
import signal
import tempfile
import uuid
from pathlib import Path

import pytest

from Tests.Labs.cases import make
from Tests.Labs.project import wait_for


def runs():
    return Path(os.environ["DRILL_RUNS"])


def keepers():
    """The processes that own a spare."""
    leases = [json.loads(file.read_text() or "{}") for file in runs().glob("leases/*.json")]
    return [lease["owner"]["pid"] for lease in leases if lease.get("purpose") == "a spare for the next command"]


def command_line(process):
    try:
        return (process / "cmdline").read_text()
    except OSError:
        return ""


def down(project):
    """Fails if anything is left. The keeper of a used spare may still be removing it."""

    def leftovers():
        own = [pid for pid in Path("/proc").glob("[0-9]*") if str(runs()) in command_line(pid)]
        snapshots = Path(project.variables["TMPDIR"]).glob("drillctl-tmp-*")
        return [*own, *runs().glob("s-*"), *runs().glob("spares/*"), *snapshots]

    printed = project.drillctl("down", status=(0, 2))
    wait_for(lambda: not leftovers(), seconds=60)
    return printed


@pytest.fixture
def box(new_project):
    with tempfile.TemporaryDirectory(dir="/var/tmp") as temporary:
        project = new_project("box")
        project.variables |= {"TMPDIR": temporary, "DRILL_SPARE": "1"}
        yield project
        down(project)


def apply_twice(project):
    """The first command finds no spare, and leaves one."""
    cold, warm = project.only_case("apply"), project.only_case("apply")
    assert "spareSeconds" not in cold["sandbox"] and "spareSeconds" in warm["sandbox"]
    assert (cold["result"], cold["cause"]) == (warm["result"], warm["cause"])
    return warm["result"]


def test_a_spare_gives_the_verdict_of_a_new_lab_and_the_next_base_is_taken_over(box):
    make(box, "box", "deletes-note")
    assert apply_twice(box) == "failed"
    assert "the spare lab is down" in down(box)

    box.git("checkout", "--quiet", "--", ".")
    make(box, "box", "ok-new-file")
    # So no cache has the next base.
    box.edit("site.yml", None, f"# {uuid.uuid4()}\n")
    assert apply_twice(box) == "passed"
    wait_for(lambda: any("run site.yml" in log.read_text() for log in runs().glob("spare-*.log")))
    box.commit()
    make(box, "box", "deletes-note")
    merged = box.only_case("apply")
    assert "spareSeconds" in merged["sandbox"] and "run site.yml" not in merged.printed.partition("taking the spare")[0]


def test_a_killed_spare_leaves_nothing(box):
    make(box, "box", "deletes-note")
    box.drillctl("apply")
    for moment in ("starting", "waiting", "lent"):
        (keeper,) = wait_for(keepers)
        if moment == "waiting":
            wait_for(lambda: "ready" in (runs() / "spare-0.log").read_text())
        if moment == "lent":
            with box.start("apply") as command:
                next(line for line in command.stdout if "provision again" in line)
                os.kill(keeper, signal.SIGKILL)
                print(command.stdout.read())
            (case,) = box.cases().values()
            assert case["result"] == "unproven" and "ended from outside" in case["reason"]
        else:
            os.kill(keeper, signal.SIGKILL)
        assert box.only_case("apply")["result"] == "failed", moment
        wait_for(lambda: keeper not in keepers())  # noqa: B023
    assert "the spare lab is down" in down(box)


def test_the_spare_of_watch_gives_way_to_a_run_and_is_used_for_a_saved_section(new_project):
    box = new_project("box")
    box.variables["DRILL_SANDBOXES"] = "2"

    def sandboxes(purpose=""):
        return {lab["id"] for lab in json.loads(box.drillctl("list", "--json")) if purpose in lab["purpose"]}

    def save(watch):
        """Edits a section, waits for its pass, and returns the sandboxes that were there in between."""
        read, seen = len(watch.file.read_text()), set()
        box.edit("RECOVERY.md", "| tail -n 1", "| cat | tail -n 1")

        def verdict():
            now = sandboxes()
            _, found, said = watch.file.read_text()[read:].partition("Newest / notes deleted: ")
            seen.update([] if found else now)
            return said

        assert wait_for(verdict, every=1).startswith("passed")
        return seen

    def spares():
        return wait_for(lambda: sandboxes("ready for the next saved section"), every=1)

    with box.running("watch") as watch:
        spares()
        assert "1 passed" in box.drillctl("run", "Careful")
        (standing,) = sandboxes()
        assert len(save(watch)) == 2
        (spare,) = spares()
        assert save(watch) == {standing, spare}
