"""Secrets that a runbook prints reach neither the terminal, nor the evidence, nor the server that it is pushed to."""

import re
import shutil
import subprocess
from pathlib import Path

import pytest

pytestmark = pytest.mark.lab(minutes=2)

SECRET = re.compile(rb"MARKER\d")
CAUSE = b"password authentication failed for user"


def test_no_object_of_the_pushed_evidence_has_a_secret(new_project, tmp_path):
    project = new_project(Path(__file__).parent / "printed")
    own = {"XDG_CONFIG_HOME": str(tmp_path), "CI": "false"}
    project.drillctl("key", "new", **own)
    (project.folder / ".gate/keys").mkdir()
    shutil.copy(tmp_path / "recovery-drills/key.pub", project.folder / ".gate/keys/operator.pub")
    project.commit()
    project.git("branch", "base")
    (project.folder / "motd").write_text("hello\n")
    project.commit()

    printed = project.drillctl("gate", "--base", "base", "--run", "--verbose", **own)
    assert "1 passed, 0 failed" in printed and "is committed to the branch drill-evidence" in printed
    assert "DB_PASSWORD=[redacted:" in printed and not SECRET.search(printed.encode())
    project.drillctl("report", **own)
    for file in filter(Path.is_file, (project.folder / "evidence").rglob("*")):
        assert not SECRET.search(file.read_bytes()), file

    server = tmp_path / "server.git"
    project.git("init", "--quiet", "--bare", server)
    project.git("push", "--quiet", "--no-verify", server, "drill-evidence")
    objects = subprocess.check_output(["git", "-C", server, "cat-file", "--batch-all-objects", "--batch"])
    assert CAUSE in objects and b"DB_PASSWORD=[redacted:" in objects and b"bytes left out" in objects
    assert not SECRET.search(objects)
