"""A recovery by hand, on the one machine of the folder `lab`."""

import subprocess
from pathlib import Path

import pytest

pytestmark = pytest.mark.lab(minutes=1)


def test_a_healthy_lab_waits_until_the_person_is_done(new_project):
    project = new_project(Path(__file__).parent / "lab")
    with project.start("break", "Start", "--case", "stopped", stdin=subprocess.PIPE) as run:
        try:
            sandbox = next(line for line in run.stdout if "--sandbox" in line).split()[-1]
            prompt = next(line for line in run.stdout if line.startswith("type here"))
            assert "(box)" in prompt and "disk out" not in prompt
            project.drillctl("ssh", "--sandbox", sandbox, "box", "sudo", "systemctl", "start", "app")
            with pytest.raises(subprocess.TimeoutExpired):
                run.wait(10)
            print("done", file=run.stdin, flush=True)
            assert "1 passed" in run.stdout.read()
        finally:
            run.terminate()
