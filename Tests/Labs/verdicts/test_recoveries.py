"""Recoveries on the three machines of the folder `club`. Those that only the judges fail are in Tests/Swift/Judges."""

import base64
import gzip
import shutil
from pathlib import Path

import pytest

CLUB = Path(__file__).parent / "club"
PROFILE = "drills/sandbox/profile.yml"

pytestmark = pytest.mark.lab(minutes=8)


def add_to_case(project, name, *lines):
    project.edit(PROFILE, f"- name: {name}\n", f"- name: {name}\n" + "".join(f"        {line}\n" for line in lines))


def follow(project, wrong, drill):
    """The first case of a drill, with a wrong runbook."""
    (runbook,) = (project.folder / "docs/wrong").glob(f"{wrong}-*.md")
    project.printed = project.drillctl("run", drill, "--one-each", CLUSTER_RECOVERY=str(runbook))
    (case,) = project.cases().values()
    assert project.drillctl("verify").endswith("\nverified\n")
    return case


@pytest.mark.parametrize(
    ("wrong", "drill", "words"),
    [
        ("02", "DatabaseGone", ["the backup no longer works", "had owner club, has postgres"]),
        ("12", "NoStart", ["the recovery does not survive a boot", "502"]),
        ("14", "DiskDead", [":13: ", "No key file for repository"]),
        ("15", "ReadOnly", [":11: ", 'ERROR:  relation "memebers" does not exist']),
    ],
)
def test_a_wrong_runbook_fails_without_a_line_from_the_author(new_project, wrong, drill, words):
    case = follow(new_project(CLUB), wrong, drill)
    assert case["result"] == "failed" and all(part in case["reason"] + case.notes for part in words), case.said
    assert "Mitglied" not in (case.folder / "verdict.json").read_text()


def test_what_only_the_author_can_know_takes_one_line(new_project):
    project = new_project(CLUB)
    add_to_case(project, "folder deleted", "expect: {on: app, run: test ! -e /srv/album/photos/old-1}")
    said = follow(project, "09", "PhotosGone").said
    assert said.startswith("failed: ") and "expectation 1" in said


def test_the_right_runbook_passes(new_project):
    project = new_project(CLUB)
    project.drillctl("run", "BadUpgrade")
    (case,) = project.cases().values()
    assert case["result"] == "passed", case.said
    assert case["survey"]["compared"]["row"] > 7000 and not case["survey"]["notRead"]
    # The clients write photos into a folder that the manifest does not name as data.
    assert case["checks"][-1]["name"] == "restart after the recovery"
    assert project.drillctl("verify").endswith("\nverified\n")


def test_a_real_dump_may_replace_a_stores_table(new_project, tmp_path):
    rows = b"INSERT INTO members(name) VALUES ('a secret'); INSERT INTO payments(cents) VALUES (1);"
    (tmp_path / "club-1.sql.gz").write_bytes(gzip.compress((CLUB / "files/schema.sql").read_bytes() + rows))
    project = new_project(CLUB)
    project.git("config", "drills.backups", str(tmp_path))
    name = "of the same database"
    project.drillctl("run", "RealDump")
    assert project.cases()[name].said.startswith("failed: the restore has replaced a store's data: rows: ")
    add_to_case(project, name, "allowedLoss: [rows]")
    project.drillctl("run", "RealDump")
    case = project.cases()[name]
    assert case["result"] == "passed" and "row" not in case["survey"]["compared"]
    assert not any("a secret" in file.read_text() for file in case.folder.iterdir())


def test_a_real_restic_repository_is_restored_from_a_folder_or_an_archive(new_project, tmp_path):
    project = new_project(CLUB)
    backup = """set -e; cd /srv/album; export RESTIC_PASSWORD=example RESTIC_REPOSITORY=/var/tmp/restic
        { restic init; restic backup photos; } >/dev/null; tar -C /var/tmp -c restic | base64"""
    try:
        project.drillctl("up")
        archive, _ = project.start("ssh", "app", f"sudo sh -c '{backup}'").communicate()
    finally:
        project.drillctl("down", "--all")
    (tmp_path / "restic.tar").write_bytes(base64.b64decode(archive))
    shutil.unpack_archive(tmp_path / "restic.tar", tmp_path)
    rows = b"INSERT INTO payments(cents) VALUES (1);"
    (tmp_path / "club-1.sql.gz").write_bytes(gzip.compress((CLUB / "files/schema.sql").read_bytes() + rows))
    project.git("config", "drills.backups", str(tmp_path))
    project.drillctl("run", "RealRestic", "RealFiles")
    assert [case["result"] for case in project.cases().values()] == ["passed", "passed"]

    for snapshot in (tmp_path / "restic/snapshots").iterdir():
        snapshot.unlink()
    project.drillctl("run", "RealRestic")
    assert project.cases()["a folder"].said.startswith("failed: RECOVERY.md:148: ")
