"""A game day of two drills on the machines of the folder `faults`, which is stopped and goes on."""

import re
import shutil
import signal
import subprocess
from pathlib import Path

import pytest
from charts_project import charts_project

pytestmark = pytest.mark.lab(minutes=2)


def test_a_stopped_game_day_goes_on_and_repeats_no_verdict(new_project):
    project = new_project(Path(__file__).parent / "faults")
    project.edit(
        "RECOVERY_MAP.md", re.search(r".*\| Undo \|.*\n", (project.folder / "RECOVERY_MAP.md").read_text())[0], ""
    )
    project.commit()

    with project.start("gameday", DRILL_SANDBOXES="1") as first:
        done = next(line for line in first.stdout if re.match(r"\w+ / .*: passed", line)).split()[0]
        said = next(line for line in first.stdout if re.match(r"\w+ / .*: injecting", line))
        second = project.start("gameday")
        assert "another game day still runs" in second.communicate()[0] and second.returncode == 2
        first.send_signal(signal.SIGTERM)
        said += first.stdout.read()
    assert first.returncode == 143 and "nothing is left of it" in said and "the evidence is kept" in said

    later = project.drillctl("gameday")
    assert "resuming the game day" in later and f"pair {done}: all 1 cases have their verdicts already" in later
    assert f"{done} / " not in later and len(re.findall("passed +1 of 1 passed", later)) == 2
    assert "0 findings" in later
    (report,) = project.folder.glob("evidence/gameday/*/report.html")
    assert "All 2 cases passed" in report.read_text() and "replaced by another attempt" in report.read_text()
    with (project.folder / "evidence/gameday/metrics.prom").open() as metrics:
        subprocess.run(["promtool", "check", "metrics"], stdin=metrics, check=True)


@pytest.mark.lab(minutes=6)
def test_a_backup_must_leave_its_machine_as_often_as_the_loss_budget_says(new_project):
    project = new_project(Path(__file__).parent / "books")
    manifest = "drills/sandbox/profile.yml"
    rows = (project.folder / "RECOVERY_MAP.md").read_text()
    (project.folder / "RECOVERY_MAP.md").write_text(re.sub(r"\| sandbox \|(?!.*Restore the books).*\n", "", rows))
    with (project.folder / "RECOVERY.md").open("a") as runbook:
        runbook.write("\n## Cron is down\n\n```sh\nssh office sudo systemctl start cron\n```\n")
    printed = project.drillctl("gameday")
    assert "gap: office: database books: no copy outlives its volume and its machine" in printed
    assert re.search("1 of 1 passed.*The backups +failed", printed, re.DOTALL)
    assert re.search("failed +no drill, and no waiver", printed)

    entry = "'office: *: no copy outlives its volume and its machine': The provider saves the disk."
    project.edit(manifest, "  names: []\n", f"  names: []\n  acceptedGaps: {{{entry}}}\n")
    printed = project.drillctl("gameday")
    assert re.search("The backups +passed", printed) and "(The provider saves the disk.)" in printed


@pytest.mark.lab(minutes=7)
def test_a_job_of_the_playbooks_saves_a_database_of_the_cluster_and_vault_needs_one_too():
    books = Path(__file__).parent / "books"
    with charts_project() as project:
        (project.place / "shop/chart/templates/backup.yaml").unlink()
        project.commit_in("shop")
        shutil.copytree(books, project.folder, dirs_exist_ok=True, ignore=shutil.ignore_patterns("drills"))
        manifest = shutil.copytree(books / "drills/sandbox", project.folder / "drills/servers") / "profile.yml"
        manifest.write_text(manifest.read_text().replace("drills/sandbox", "drills/servers"))
        rows = re.sub(r"\| sandbox \|(?!.*Restore the books).*\n", "", (books / "RECOVERY_MAP.md").read_text())
        (project.folder / "RECOVERY_MAP.md").write_text(rows.replace("| sandbox |", "| servers |"))
        with (project.folder / "files/backup-books").open("a") as job:
            job.write("/usr/sbin/runuser -u postgres -- pg_dumpall | gzip >/var/backups/books/all.sql.gz\n")
        project.commit()
        printed = project.drillctl("gameday", XDG_CONFIG_HOME=str(project.place))
    assert "pi1: database shop is in the table of profile servers, as office: database shop." in printed
    assert re.search("office: database shop +backup-books", printed) and "gap: pi1: database shop" not in printed
    assert "gap: vault: server Vault" in printed
