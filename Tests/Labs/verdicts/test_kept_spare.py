"""The spare lab that a command leaves for the next one, on the one machine of the folder `office`."""

import json
import os
import signal
import tempfile
import time
import uuid
from pathlib import Path

import office_changes
import pytest

OFFICE = Path(__file__).parent / "office"
SPARE = "a spare for the next command"


def wait_for(find, seconds=300):
    deadline = time.monotonic() + seconds
    while not (found := find()):
        assert time.monotonic() < deadline
        time.sleep(0.1)
    return found


class Desk:
    """A project whose commands keep spares, with folders of its own for them."""

    def __init__(self, project, runs, temporary):
        self.project, self.runs, self.temporary = project, Path(runs), Path(temporary)
        self.variables = {"DRILL_RUNS": runs, "TMPDIR": temporary, "DRILL_SPARE": "1"}

    def drillctl(self, *arguments, **variables):
        return self.project.run_once(*arguments, **self.variables | variables)

    def apply(self, change, **variables):
        self.project.git("checkout", "--quiet", "--", ".")
        self.project.git("clean", "--quiet", "--force", "--", "migrations")
        office_changes.make(change, self.project)
        printed = self.drillctl("apply", **variables)
        (case,) = self.project.cases().values()
        return case, printed

    def spares(self):
        """The processes that own one."""
        leases = [json.loads(file.read_text() or "{}") for file in self.runs.glob("leases/*.json")]
        return [lease["owner"]["pid"] for lease in leases if lease.get("purpose") == SPARE]

    def down(self):
        """Fails if anything is left. The keeper of a used spare may still be removing it."""
        printed, _ = self.project.start("down", **self.variables).communicate()
        wait_for(lambda: not self.leftovers(), seconds=60)
        return printed

    def leftovers(self):
        own = [pid for pid in Path("/proc").glob("[0-9]*") if str(self.runs) in command_line(pid)]
        return own + [*self.runs.glob("s-*"), *self.runs.glob("spares/*"), *self.temporary.glob("drillctl-tmp-*")]


def command_line(process):
    try:
        return (process / "cmdline").read_text()
    except OSError:
        return ""


@pytest.fixture
def desk(new_project):
    with tempfile.TemporaryDirectory(dir="/var/tmp") as runs, tempfile.TemporaryDirectory(dir="/var/tmp") as temporary:
        desk = Desk(new_project(OFFICE), runs, temporary)
        yield desk
        desk.down()


@pytest.mark.lab(minutes=8)
def test_a_spare_gives_the_verdict_of_a_new_lab_and_the_next_base_is_taken_over(desk):
    for change, expected in ("cascade", ("failed", "survey")), ("new-column", ("passed", None)):
        # The first command finds no spare, and leaves one.
        cold, _ = desk.apply(change)
        warm, printed = desk.apply(change)
        assert (cold["result"], cold["cause"]) == (warm["result"], warm["cause"]) == expected
        assert "spareSeconds" not in cold["sandbox"] and "spareSeconds" in warm["sandbox"]
        if expected[0] == "failed":
            assert "the spare lab is down" in desk.down()
    assert printed.index("column customers.email") < printed.index("no verdict yet") < printed.index("running job")

    desk.project.edit("site.yml", "- hosts", f"# {uuid.uuid4()}\n- hosts")
    desk.drillctl("apply")
    desk.project.commit()
    merged, printed = desk.apply("next-boot")
    assert "spareSeconds" in merged["sandbox"] and "run site.yml" not in printed.partition("taking the spare")[0]


@pytest.mark.lab(minutes=8)
@pytest.mark.parametrize("moment", ["starting", "waiting", "lent"])
def test_a_killed_spare_leaves_nothing(desk, moment):
    desk.apply("cascade")
    (keeper,) = wait_for(desk.spares)
    if moment == "waiting":
        wait_for(lambda: "ready" in (desk.runs / "spare-0.log").read_text())
    if moment == "lent":
        with desk.project.start("apply", **desk.variables) as command:
            next(line for line in command.stdout if "provision again" in line)
            os.kill(keeper, signal.SIGKILL)
            print(command.stdout.read())
        (case,) = desk.project.cases().values()
        assert case["result"] == "unproven" and "ended from outside" in case["reason"]
    else:
        os.kill(keeper, signal.SIGKILL)

    case, _ = desk.apply("cascade")
    assert case["result"] == "failed"
    assert "the spare lab is down" in desk.down()
