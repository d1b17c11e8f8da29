"""A green CI has skipped nothing by accident."""

import os
import subprocess
import sys
from pathlib import Path

import pytest


@pytest.mark.parametrize(
    ("reason", "ci", "status"),
    [("apt does not offer it", "true", 1), ("apt does not offer it", "", 0), ("on purpose: it needs root", "true", 0)],
)
def test_ci_fails_for_a_skip_without_a_purpose(tmp_path, reason, ci, status):
    (tmp_path / "test_one.py").write_text(f"import pytest\ndef test_one(): pytest.skip({reason!r})\n")
    command = [sys.executable, "-m", "pytest", "-p", "Tests.Support.plugin", "-p", "no:cacheprovider", tmp_path]
    ended = subprocess.run(command, cwd=Path(__file__).parents[2], env=os.environ | {"CI": ci}, capture_output=True)
    assert ended.returncode == status, ended.stdout
