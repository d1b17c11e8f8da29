"""Last night's dump is restored in the project `office`, and a migration meets it. None of its data may get out."""

import gzip
import hashlib
import os
import re
import subprocess
import time
from pathlib import Path

import pytest

from Tests.Cases.edits import migration, tasks
from Tests.Labs.project import CACHE, PROJECTS

#: So many rows are read as a large table.
ROWS = 100_000
MARKER = "Zaphod" + "Beeblebrox"
WITHHELD = "; output is withheld, since it may quote the backup; next: git config drills.backupOutput true"
#: It gives out a restored row, as a store in the restored database might.
LEAKING_STORE = """stores:
  leaking:
    write: {on: office, run: 'echo "$1\t$(cat)" >>/var/tmp/ledger'}
    readAll:
      on: office
      run: |
        cd /; cat /var/tmp/ledger
        sudo -u postgres psql books -c "COPY (SELECT 9999, name FROM customers WHERE name ~ '^Z' LIMIT 1) TO STDOUT"
"""


def dump(rows=2000):
    """Each name is there twice."""
    schema = (PROJECTS / "office/migrations/001.sql").read_text().partition("-- Sample data.")[0]
    customers = (f"{n}\t{MARKER}{n // 2}\t555-{n}\t\\N\t{n % 4 > 0}\n" for n in range(1, 1001))
    invoices = (f"{n}\t{n % 1000 + 1}\t{n}.49\n" for n in range(1, rows + 1))
    return (
        f"set role books;\n{schema}create table migrations (name text primary key);\n"
        "insert into migrations values ('/opt/books/migrations/001.sql');\n"
        f"copy customers from stdin;\n{''.join(customers)}\\.\ncopy invoices from stdin;\n{''.join(invoices)}\\.\n"
    )


@pytest.fixture
def office(new_project, tmp_path):
    project = new_project("office")
    project.dump = tmp_path / "books-1.sql.gz"
    (tmp_path / "scans").mkdir()
    (tmp_path / "scans/1.pdf").write_text("a scan")
    project.git("config", "drills.backups", tmp_path)
    return project


def save(project, text, length=None, hours_old=3):
    project.dump.write_bytes(gzip.compress(text.encode(), 1)[:length])
    os.utime(project.dump, (time.time() - hours_old * 3600,) * 2)


def without_a_leak(project, *command, **variables):
    """The case, once the marker was found in no output, and in no new file of the project, the cache or a sandbox."""
    (began := project.folder.parent / "began").touch()
    case = project.only_case(*command, "--verbose", **variables)
    new = ["find", project.folder, CACHE, os.environ["DRILL_RUNS"], "-type", "f", "-cnewer", began]
    found = subprocess.run([*new, "-exec", "grep", "-ls", MARKER, "{}", "+"], capture_output=True, text=True)
    assert MARKER not in case.printed and not found.stdout
    return case


def restore(project):
    return without_a_leak(project, "run", "RealBackup")


def apply_after_restore(project, edits):
    save(project, dump(ROWS))
    for edit in edits:
        project.edit(*edit)
    # A lab with real data is never kept.
    return without_a_leak(project, "apply", "--after", "RealBackup", KEEP="1")


def test_a_good_dump_passes_and_is_named_and_the_next_one_may_not_shrink_by_half(office):
    save(office, dump(9000))
    case = restore(office)
    assert case["result"] == "passed", case.said
    (backup,) = [one for one in case["backups"] if one["name"] == "books.sql.gz"]
    assert backup["ageSeconds"] == pytest.approx(3 * 3600, abs=1200)
    assert (backup["file"], backup["sha256"]) == (
        office.dump.name,
        hashlib.sha256(office.dump.read_bytes()).hexdigest(),
    )

    save(office, dump(2000))
    assert re.match(r"failed: .*office: database books has shrunk from 100\d\d to 30\d\d rows", restore(office).said)


def test_a_broken_dump_fails_at_its_line(office):
    save(office, dump(), length=3000)
    case = restore(office)
    assert re.match(r"failed: RECOVERY.md:\d+: the step failed with exit status ", case.said)
    assert case.said.endswith(WITHHELD) and case.logs == {}


def test_a_dump_that_is_cut_before_a_table_fails(office):
    save(office, dump().partition("copy invoices")[0])
    assert re.match("failed: .*invoices has no rows", restore(office).said)


def test_an_old_dump_fails(office):
    save(office, dump(), hours_old=30)
    assert restore(office).said.startswith("failed: the backup is stale: the newest, books-1.sql.gz, is 30 h ")


def test_restored_rows_do_not_get_into_the_ledger(office):
    office.edit(office.manifest_file, "stores:\n", LEAKING_STORE)
    save(office, dump())
    assert restore(office).said == f"failed: the check of the clients' writes failed{WITHHELD}"
    assert office.drillctl("verify").endswith("\nverified\n")


def test_new_columns_pass_and_each_row_is_compared(office):
    case = apply_after_restore(
        office, migration("alter table customers add email text; alter table invoices add x date;")
    )
    assert case["result"] == "passed" and case["survey"]["compared"]["row"] > ROWS, case.said


def test_a_lost_file_and_one_wrong_value_are_counted_and_not_quoted(office):
    edits = migration("alter table invoices add paid date; update invoices set total = 0 where id = 7;")
    said = apply_after_restore(office, edits + tasks("shell: rm /srv/books/scans/Z*")).said
    assert said.startswith("failed") and "office: 1 file" in said and f"1 of {ROWS:,} rows" in said


def test_the_gate_refuses_what_only_real_data_fails_and_only_the_operator_sees_why(office):
    save(office, dump())
    office.git("config", "drills.backupOutput", "true")
    office.add_gate("gitops")
    office.edit(*migration("create unique index on customers (name);")[0])
    office.commit()
    printed = office.drillctl("gate", "--run", "--base", "base")
    assert MARKER in printed and "refused: the change after RealBackup has failed" in printed

    (log,) = Path(os.environ["XDG_STATE_HOME"]).glob("recovery-drills/*/*.log")
    assert MARKER in log.read_text() and log.stat().st_mode & 0o077 == 0
    assert MARKER not in Path(office.drillctl("report").strip()).read_text() and office.evidence_with(MARKER) == []
    objects = office.git("cat-file", "--batch-all-objects", "--batch")
    assert b'"afterDrill" : "RealBackup"' in objects and MARKER.encode() not in objects
