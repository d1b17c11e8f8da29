"""What remains of profile `lab` in a clone: a choice of it, its rows in a map, and its evidence."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest

TOP = Path(__file__).parents[2]
STORED = TOP / "Tests/Swift/Report/Fixtures/released"
GONE = (
    "drillctl: profile `lab` is gone: run `drillctl use cluster`, "
    "and replace any PROFILE=lab by PROVIDER=qemu to drill on three VMs\n"
)


@pytest.fixture
def clone(tmp_path):
    """Today's profiles, with the map and the evidence of an earlier release."""
    folder = tmp_path / "clone"
    for name in "Fixtures", "Ansible":
        shutil.copytree(TOP / name, folder / name)
    shutil.copytree(STORED / "evidence", folder / "evidence")
    shutil.copy(TOP / "Tests/Released/map-with-lab.md", folder / "RECOVERY_MAP.md")
    return folder


def drillctl(clone, *words, **variables):
    own = {"PATH": os.defpath, "HOME": str(clone.parent), "DRILL_RUNS": str(clone.parent / "runs")}
    command = [os.environ["DRILLCTL"], *words]
    return subprocess.run(command, cwd=clone, env=own | variables, capture_output=True, text=True)


@pytest.mark.parametrize("command", ["run", "up", "doctor", "explain"])
def test_each_way_to_choose_it_gets_one_sentence(clone, command):
    endings = [drillctl(clone, command, "--profile", "lab"), drillctl(clone, command, DRILL_PROFILE="lab")]
    (clone / ".drill-profile").write_text("lab\n")
    endings.append(drillctl(clone, command))
    assert [(ended.returncode, ended.stdout, ended.stderr) for ended in endings] == [(2, "", GONE)] * 3


def test_the_advice_replaces_a_saved_choice(clone):
    (clone / ".drill-profile").write_text("lab\n")
    assert drillctl(clone, "use", "cluster").stdout == "cluster\n"
    explained = drillctl(clone, "explain", "VaultSeal")
    assert explained.returncode == 0 and "sealed by an operator" in explained.stdout


def test_the_map_opens_and_its_rows_are_named(clone):
    lines = (clone / "RECOVERY_MAP.md").read_text().splitlines()
    rows = [number for number, line in enumerate(lines, 1) if line.startswith("| lab |")]
    checked = drillctl(clone, "map", "check")
    named = [line.split(":")[1] for line in checked.stdout.splitlines() if "no profile lab; remove this row" in line]
    assert checked.returncode == 1 and named == [str(row) for row in rows]
    refused = drillctl(clone, "gameday")
    assert refused.returncode == 2
    assert f"RECOVERY_MAP.md:{rows[0]}: there is no profile lab; next: remove" in refused.stderr

    (clone / "RECOVERY_MAP.md").write_text("".join(f"{line}\n" for line in lines if not line.startswith("| lab |")))
    assert drillctl(clone, "map", "check").returncode == 0


def test_its_evidence_opens(clone):
    case = "operator seal on the active node"
    verified = drillctl(clone, "verify", "--key", str(STORED / "key.pub"), "--head", str(STORED / "head.json"))
    assert verified.returncode == 0, verified.stdout + verified.stderr
    assert case in drillctl(clone, "history").stdout
    assert drillctl(clone, "report", "--run", "20261225T225447Z-7ea3", "--out", "report.html").returncode == 0
    assert case in (clone / "report.html").read_text()
