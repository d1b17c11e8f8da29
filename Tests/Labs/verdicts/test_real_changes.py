"""A migration meets last night's data, and is taken back. ROWS=1000000 tries a larger dump."""

import gzip
import os
import re
import shutil
import subprocess
from pathlib import Path

import office_changes
import pytest

LAB = Path(__file__).parent / "office"
ROWS = int(os.environ.get("ROWS", 100_000))
MARKER = "Zaphod" + "Beeblebrox"
DRILL = """  RealBackup:
    stepTimeout: 5m
    cases:
      - name: last night
        realBackups:
          books.sql.gz: {newest: books-*.sql.gz, maxAge: 26h}
        inject: {use: data.delete, kind: postgres, on: office, database: books}
        expect: {on: office, run: "cd / && sudo -u postgres psql -Atc 'select min(name) from customers' books | grep ."}
        allowedLoss: [books]
"""
# A user's file comes with the dump, and has the marker in its name.
SECTION = """
## Load the dump

```sh
gunzip </backups/books.sql.gz | ssh office 'cd / && sudo -u postgres psql -q -v ON_ERROR_STOP=1 books'
ssh office
date | sudo tee "/srv/books/scans/$(sudo -u postgres psql -Atc 'select min(name) from customers' books)"
```
"""

pytestmark = pytest.mark.lab(minutes=7)


def dump(schema):
    """Each name is there twice, and a quarter of the customers are not active."""
    customers = (f"{n}\t{MARKER}{n // 2}\t555-{n}\t\\N\t{n % 4 > 0}\n" for n in range(1, 1001))
    invoices = (f"{n}\t{n % 1000 + 1}\t{n}.49\n" for n in range(1, ROWS + 1))
    return (
        f"set role books;\n{schema}create table migrations (name text primary key);\n"
        "insert into migrations values ('/opt/books/migrations/001.sql');\n"
        f"copy customers from stdin;\n{''.join(customers)}\\.\ncopy invoices from stdin;\n{''.join(invoices)}\\.\n"
    )


@pytest.fixture
def empty(new_project, tmp_path):
    """The lab without its sample rows, and with a real backup."""
    project = new_project(LAB)
    first = project.folder / "migrations/001.sql"
    first.write_text(first.read_text().partition("-- Sample data.")[0])
    (tmp_path / "books-1.sql.gz").write_bytes(gzip.compress(dump(first.read_text()).encode(), 1))
    project.git("config", "drills.backups", tmp_path)
    project.edit("drills/sandbox/profile.yml", "  PowerCut:\n", DRILL + "  PowerCut:\n")
    project.edit("RECOVERY.md", "# Recovery\n", "# Recovery\n" + SECTION)
    row = "| sandbox | Load the dump | RealBackup | last night | recovery | 15 min | 24 h | - | - | - | - |\n"
    project.edit("RECOVERY_MAP.md", "| sandbox | Restore the books", row + "| sandbox | Restore the books")
    project.commit()
    return project


def after_restore(project):
    """The case, once the marker was found in no output, evidence or cache."""
    (began := project.folder.parent / "began").touch()
    printed = project.drillctl("apply", "--after", "RealBackup", "--verbose", KEEP="1")
    cache = os.environ.get("DRILL_CACHE", Path.home() / ".cache/recovery-drills")
    new = ["find", project.folder, cache, "-type", "f", "-cnewer", began]
    found = subprocess.run([*new, "-exec", "grep", "-ls", MARKER, "{}", "+"], capture_output=True, text=True)
    assert MARKER not in printed and not found.stdout
    (case,) = project.cases().values()
    return case


@pytest.mark.parametrize(
    ("change", "on_empty_tables", "reason"),
    [
        (
            "cascade",
            "unproven: .*customers is empty in the lab.*--after RealBackup",
            f"{ROWS // 4:,} of {ROWS:,} rows are gone",
        ),
        (
            "unique-index",
            "unproven: .*is empty in the lab, but the change adds a unique index",
            'applied: the task ".+" failed on office',
        ),
    ],
    ids=["cascade", "unique-index"],
)
def test_only_real_data_fails_it(empty, change, on_empty_tables, reason):
    office_changes.make(change, empty)
    empty.drillctl("apply")
    assert re.match(on_empty_tables, empty.cases()["the change"].said)
    assert re.match(f"failed: .*{reason}", after_restore(empty).said)


def test_new_columns_pass_and_each_row_is_compared(empty):
    office_changes.make("new-column", empty)
    empty.edit("migrations/002.sql", "create index", "alter table invoices add paid date; create index")
    case = after_restore(empty)
    assert case["result"] == "passed" and case["survey"]["compared"]["row"] > ROWS


def test_a_lost_file_and_one_wrong_value_are_counted_and_not_quoted(empty):
    (empty.folder / "migrations/002.sql").write_text(
        "alter table invoices add paid date; update invoices set total = 0 where id = 7;"
    )
    empty.edit(*office_changes.tasks("shell: rm /srv/books/scans/Z*")[0])
    said = after_restore(empty).said
    assert said.startswith("failed") and "office: 1 file" in said and f"1 of {ROWS:,} rows" in said


def test_the_drill_passes_although_the_dump_lacks_the_table_of_the_store(empty):
    empty.drillctl("run", "RealBackup")
    assert empty.cases()["last night"]["result"] == "passed"


def test_a_dump_that_is_cut_before_a_table_fails_the_drill_and_proves_no_change(empty, tmp_path):
    whole = gzip.decompress((tmp_path / "books-1.sql.gz").read_bytes()).decode()
    (tmp_path / "books-2.sql.gz").write_bytes(gzip.compress(whole.partition("copy invoices")[0].encode(), 1))
    # The sample rows show that this table is in use. Neither `expect` nor a step of the section reads it.
    shutil.copy(LAB / "migrations/001.sql", empty.folder / "migrations")
    empty.commit()
    empty.drillctl("run", "RealBackup")
    assert re.match("failed: .*invoices has no rows", empty.cases()["last night"].said)
    office_changes.make("new-column", empty)
    assert re.match("unproven: .*invoices has no rows", after_restore(empty).said)


def test_a_failed_restore_proves_nothing(empty, tmp_path):
    (tmp_path / "books-2.sql.gz").write_bytes(gzip.compress(f"{MARKER};".encode()))
    office_changes.make("new-column", empty)
    assert after_restore(empty).said.startswith("unproven: nothing was applied, since RealBackup has not restored")


@pytest.fixture
def gated(empty, tmp_path, tmp_path_factory, monkeypatch):
    """The same with a server, a key, and a policy that requires real backups. No class requires a drill."""
    # The gate asks for the drill that restores this database, and a restore of nothing is unproven.
    first = empty.folder / "migrations/001.sql"
    first.write_text(first.read_text() + "create table currencies as select 'EUR' as code;\n")
    (tmp_path / "books-1.sql.gz").write_bytes(gzip.compress(dump(first.read_text()).encode(), 1))
    home = tmp_path_factory.mktemp("home")
    monkeypatch.setenv("XDG_CONFIG_HOME", str(home))
    monkeypatch.setenv("XDG_STATE_HOME", str(home))
    empty.drillctl("key", "new")
    gate = empty.folder / ".gate"
    (gate / "keys").mkdir(parents=True, exist_ok=True)
    shutil.copy(home / "recovery-drills/key.pub", gate / "keys")
    (gate / "rules.yml").write_text("rules: [{paths: ['**'], classes: [gitops], why: all is applied}]\n")
    (gate / "policy.yml").write_text("{maxAgeDays: 40, emptySectionMustFail: false}")
    empty.commit()
    empty.git("branch", "base")
    empty.git("init", "--quiet", "--bare", home / "server")
    empty.git("remote", "add", "origin", home / "server")
    return empty


def gate(project, sql, *options):
    """Commits a migration, and returns what `gate --run` prints."""
    (project.folder / "migrations/002.sql").write_text(sql)
    project.commit()
    return project.drillctl("gate", "--run", "--base", "base", *options)


@pytest.mark.lab(minutes=4)
def test_the_gate_accepts_only_a_corrected_migration_and_git_gets_no_data(gated):
    gated.git("config", "drills.backupOutput", "true")
    printed = gate(gated, "create unique index on customers (name);")
    assert MARKER in printed and "refused: the change after RealBackup has failed" in printed
    assert MARKER not in Path(gated.drillctl("report").strip()).read_text()
    assert "accepted: " in gate(gated, "create index on customers (name);")

    gated.git("push", "origin", "HEAD")
    gated.git("rev-parse", "--verify", "origin/drill-evidence")
    objects = subprocess.check_output(["git", "cat-file", "--batch-all-objects", "--batch"], cwd=gated.folder)
    assert b'"afterDrill" : "RealBackup"' in objects and MARKER.encode() not in objects


@pytest.mark.lab(minutes=2)
def test_a_declared_loss_of_real_data_needs_approval(gated):
    losses = ["--may-differ=office: table customers", "--may-differ=office: table invoices"]
    printed = gate(gated, "delete from customers where id > 200;", *losses)
    assert "refused: only your approval is missing" in printed
    assert "`office: table invoices` may be lost or changed after RealBackup" in printed
    (digest,) = re.findall(r"--approve (\w+)", printed)
    assert "accepted: " in gated.drillctl("gate", "--base", "base", "--approve", digest)


@pytest.mark.lab(minutes=3)
def test_a_deleted_task_that_has_scheduled_the_backup_needs_approval(gated):
    gated.edit("RECOVERY_MAP.md", "| killed | ansible", "| killed | gitops")
    gated.commit()
    gated.git("branch", "--force", "base")
    play = gated.folder / "site.yml"
    play.write_text(re.sub(r" +- name: Schedule it\n.*\n", "", play.read_text()))
    gated.commit()
    printed = gated.drillctl("gate", "--run", "--base", "base")
    assert "refused: only your approval is missing" in printed
    jobs = set(re.findall("a job of `(.+?)` still runs", printed))
    assert jobs == {"office: crontab /var/spool/cron/crontabs/root"}


@pytest.mark.lab(minutes=3)
@pytest.mark.parametrize(("change", "result"), [("no-way-back", "failed"), ("new-release", "passed")])
def test_bad_night(empty, change, result):
    office_changes.make(change, empty)
    empty.drillctl("apply", "--bad-night")
    cases = empty.cases()
    assert cases["the change"]["result"] == cases["the change [applied twice]"]["result"] == "passed"
    back = cases["the change [taken back]"]
    assert back["result"] == result
    assert result == "passed" or re.search('a revert will not undo this change.*"Restore the books"', back["reason"])
