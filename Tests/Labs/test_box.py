"""The engine and its commands, on the bare machine of the project `box`."""

import os
import re
import signal
import subprocess

import pytest

from Tests.Labs.cases import live, make
from Tests.Labs.project import DRILLCTL, TOP


@pytest.fixture
def box(new_project):
    return new_project("box")


@pytest.mark.core
@pytest.mark.parametrize("name", live("box"))
def test_the_row(name, check_row):
    check_row(name)


@pytest.mark.core
def test_a_failure_explains_itself(box):
    case = box.only_case("run", "Start", "--case", "cannot start")
    assert case["result"] == "failed" and case["recoverySeconds"] is None
    assert "ValueError" in case.logs["box"]
    assert any(text.startswith("these are the letters:") for text in case.logs.values())
    assert case["ledger"]["lost"] == 0 and case["ledger"]["acknowledged"] > 0
    assert case["probeFailedSeconds"]["app"] >= 10
    assert "failed: Start / cannot start" in box.drillctl("recheck", case.folder / "local/record.json")
    box.drillctl("report", "--out", "../report.html")
    page = (box.folder / "../report.html").read_text()
    assert "probe app failed for about" in page and "longest gap of" in page
    assert "local/output.log" in page and "these are the letters:" not in page
    assert box.drillctl("verify").endswith("\nverified\n")


@pytest.mark.core
def test_no_secret_is_sealed_into_the_evidence(box):
    case = box.only_case("run", "Rotate")
    assert case["result"] == "passed" and "[redacted:password] [redacted:a Vault token]" in case.output
    assert box.evidence_with("the-first-password") + box.evidence_with("the-second-password") == []


def test_the_plays_are_idempotent_and_the_versions_are_as_stated(box):
    box.edit(box.manifest_file, None, "gates: {Idempotence: {}, Parity: {}}\n")
    assert "2 passed" in box.drillctl("run", "Idempotence", "Parity", status=0)


def test_a_loss_budget_that_production_cannot_keep_gets_a_warning(box):
    assert "warning: Lose: Production takes a backup every 24 h 00 min" in box.drillctl("map", "check")


def test_a_broken_lab_waits_until_the_person_is_done(box):
    with box.start("break", "Start", "--case", "stopped", stdin=subprocess.PIPE) as run:
        try:
            sandbox = next(line for line in run.stdout if "--sandbox" in line).split()[-1]
            prompt = next(line for line in run.stdout if line.startswith("type here"))
            assert "(box)" in prompt and "disk out" not in prompt
            box.drillctl("ssh", "--sandbox", sandbox, "box", "sudo", "systemctl", "start", "app")
            with pytest.raises(subprocess.TimeoutExpired):
                run.wait(10)
            print("done", file=run.stdin, flush=True)
            assert "1 passed" in run.stdout.read()
        finally:
            run.terminate()


def test_the_gate_judges_the_change_although_another_branch_is_checked_out_meanwhile(box):
    box.add_gate("ansible")
    box.git("switch", "--quiet", "--create", "change")
    make(box, "box", "deletes-note")
    box.commit()

    with box.start("gate", "--base", "base", "--run", "--verbose") as run:
        assert any(line.startswith("this will run") for line in run.stdout)
        box.git("switch", "--quiet", "base")
        printed = run.stdout.read()
    (case,) = box.cases().values()
    assert case["result"] == "failed" and "/srv/notes/first" in case["reason"] and not case["dirty"], printed
    assert run.returncode == 1 and "HEAD has moved" in printed and "refused: the change has failed" in printed

    box.git("switch", "--quiet", "change")
    assert "refused: the change has failed" in box.drillctl("gate", "--base", "base")


def test_a_stopped_game_day_goes_on_and_repeats_no_verdict(box):
    box.keep_rows("Careful", "Once")
    box.commit()

    with box.start("gameday", DRILL_SANDBOXES="1") as first:
        done = next(line for line in first.stdout if re.match(r"\w+ / .*: passed", line)).split()[0]
        said = next(line for line in first.stdout if re.match(r"\w+ / .*: injecting", line))
        assert "another game day still runs" in box.drillctl("gameday", status=2)
        first.send_signal(signal.SIGTERM)
        said += first.stdout.read()
    assert first.returncode == 143 and "nothing is left of it" in said and "the evidence is kept" in said

    later = box.drillctl("gameday")
    assert "resuming the game day" in later and f"box {done}: all 1 cases have their verdicts already" in later
    assert f"{done} / " not in later and len(re.findall("passed +1 of 1 passed", later)) == 2
    assert "0 findings" in later and re.search("failed +no drill, and no waiver", later)
    (report,) = box.folder.glob("evidence/gameday/*/report.html")
    assert "All 2 cases passed" in report.read_text() and "replaced by another attempt" in report.read_text()
    with (box.folder / "evidence/gameday/metrics.prom").open() as metrics:
        subprocess.run(["promtool", "check", "metrics"], stdin=metrics, check=True)


@pytest.mark.skipif(os.getuid() != 0, reason="on purpose: newuidmap fails under an ordinary user's strace")
def test_nothing_outside_the_sandbox_speaks_ip(box, tmp_path):
    # Building an image is allowed to download.
    box.drillctl("checkpoint")
    command = [TOP / "Scripts/wall-trace.sh", "--containers", tmp_path / "trace", DRILLCTL, "run", "Careful"]
    subprocess.run(command, check=True, **box.options({}))
    assert box.cases()["notes deleted"]["result"] == "passed"
