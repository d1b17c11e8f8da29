"""A whole drill under strace, from its first call of git to its verdict."""

import os
import subprocess
from pathlib import Path

import pytest

HERE = Path(__file__).parent

pytestmark = pytest.mark.lab(minutes=1)


@pytest.mark.skipif(os.getuid() != 0, reason="on purpose: newuidmap fails under an ordinary user's strace")
def test_nothing_outside_the_sandbox_speaks_ip(new_project, tmp_path):
    project = new_project(HERE / "projects")
    # Building an image is allowed to download.
    project.drillctl("checkpoint")
    tracer = HERE.parents[2] / "Scripts/wall-trace.sh"
    command = [tracer, "--containers", tmp_path / "trace", os.environ["DRILLCTL"], "run"]
    variables = os.environ | {"CI": "true", "DRILL_PROFILE": "solo"}
    subprocess.run(command, cwd=project.folder, env=variables, check=True)
    assert project.cases()["stopped"]["result"] == "passed"
