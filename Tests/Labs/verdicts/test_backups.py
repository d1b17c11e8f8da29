"""A case that restores a real dump of PostgreSQL, on the machine of the folder `backups`."""

import gzip
import hashlib
import os
import subprocess
import time
import uuid
from datetime import date
from pathlib import Path

import pytest

MARKER = f"customer-{uuid.uuid4()}"
WITHHELD = "; output is withheld, since it may quote the backup; next: git config drills.backupOutput true"

pytestmark = pytest.mark.lab(minutes=3)


def dump(placed=None, orders=2000):
    """What `pg_dump shop | gzip` writes, without its settings and comments."""
    rows = "".join(f"{number}\t{MARKER}\t{placed or date.today()}\n" for number in range(orders))
    table = "CREATE TABLE public.orders (number integer, customer text, placed date);\n"
    return gzip.compress(f"{table}COPY public.orders (number, customer, placed) FROM stdin;\n{rows}\\.\n".encode())


@pytest.fixture(scope="module")
def project(new_project, tmp_path_factory):
    project = new_project(Path(__file__).parent / "backups")
    project.began = tmp_path_factory.mktemp("began")
    project.backups = tmp_path_factory.mktemp("backups")
    (project.backups / "postgres").mkdir()
    project.git("config", "drills.backups", project.backups)
    return project


def restore(project, content, hours_old=3):
    """Runs the case, and checks that the marker has got neither to the terminal nor into a file."""
    file = project.backups / "postgres/shop-1.sql.gz"
    file.write_bytes(content)
    os.utime(file, (time.time() - hours_old * 3600,) * 2)
    assert MARKER not in project.drillctl("run")
    assert with_marker(project) == []
    return project.cases()["last night's dump"]


def with_marker(project):
    """The files in the evidence, the cache and the sandboxes' folder that are new and have the marker."""
    cache = os.environ.get("DRILL_CACHE") or Path.home() / ".cache/recovery-drills"
    runs = os.environ.get("DRILL_RUNS") or f"/var/tmp/drills-{os.geteuid()}"
    search = ["-type", "f", "-newer", project.began, "-exec", "grep", "-lsF", MARKER, "{}", "+"]
    found = subprocess.run(["find", project.folder, cache, runs, *search], capture_output=True, text=True)
    return found.stdout.split()


def test_a_good_dump_passes_and_is_named(project):
    content = dump()
    case = restore(project, content)
    assert case["result"] == "passed"
    assert [step["exit"] for step in case["steps"]] == [0, 0]
    (backup,) = case["backups"]
    assert backup.pop("ageSeconds") == pytest.approx(3 * 3600, abs=1200)
    assert backup.pop("counts") == {"db: database shop": 2000}
    digest = hashlib.sha256(content).hexdigest()
    assert backup == {"name": "shop.sql.gz", "file": "postgres/shop-1.sql.gz", "bytes": len(content), "sha256": digest}


@pytest.mark.parametrize("length", [3000, 0], ids=["truncated", "empty"])
def test_a_broken_dump_fails_at_its_line(project, length):
    case = restore(project, dump()[:length])
    assert case.said.startswith("failed: RECOVERY.md:9: the step failed with exit status ")
    assert case.said.endswith(WITHHELD) and case.logs == {}


def test_a_dump_that_has_shrunk_by_half_fails_each_time(project):
    assert restore(project, dump())["result"] == "passed"
    for _ in range(2):
        said = restore(project, dump(orders=900)).said
        assert said.startswith("failed: ") and "db: database shop has shrunk from 2000 to 900 rows" in said


def test_an_old_dump_fails(project):
    said = restore(project, dump(), hours_old=30).said
    assert said.startswith("failed: the backup is stale: the newest, postgres/shop-1.sql.gz, is 30 h ")


def test_a_new_dump_of_old_data_fails_by_expect(project):
    said = restore(project, dump(placed="2020-01-01")).said
    assert said == f"failed: not healthy after the section was followed: expectation 1{WITHHELD}"


def test_a_store_that_gives_out_restored_rows_does_not_get_them_into_the_ledger(project):
    project.edit(
        "drills/db/profile.yml",
        "run: sudo -u postgres dropdb shop",
        "run: touch /run/leak; sudo -u postgres dropdb shop",
    )
    case = restore(project, dump())
    project.git("checkout", "--quiet", "drills")
    assert case.said == f"failed: the check of the clients' writes failed{WITHHELD}"
    assert project.drillctl("verify").endswith("\nverified\n")


def test_the_operator_gets_the_output_and_the_evidence_does_not(project, tmp_path):
    project.git("config", "drills.backupOutput", "true")
    (project.backups / "postgres/shop-2.sql.gz").write_bytes(gzip.compress(f"SELECT '{MARKER}'::integer;".encode()))
    printed = project.drillctl("run", XDG_STATE_HOME=str(tmp_path))
    (log,) = tmp_path.glob("recovery-drills/*/*.log")
    assert MARKER in printed and str(log) in printed
    assert MARKER in log.read_text() and log.stat().st_mode & 0o077 == 0
    project.drillctl("report")
    # The copy shows that the search can find the marker.
    (copy := project.folder / "copy.log").write_text(log.read_text())
    assert with_marker(project) == [str(copy)]
