"""The tutorial's shop as each release has left it in Tests/Released."""

import os
import shutil
import subprocess
from pathlib import Path

RELEASED = Path(__file__).parents[1] / "Released"
#: The projects that have an evidence branch, and all of them.
WITH_EVIDENCE = sorted(bundle.stem for bundle in RELEASED.glob("*.bundle"))
PROJECTS = ["shop", *WITH_EVIDENCE]
#: Verdicts and waivers expire, so whatever looks at them runs on the day after the newest of these projects.
NEXT_DAY = "faketime --exclude-monotonic 2027-01-10"


class Shop:
    """A working copy of a stored project, with its evidence unpacked."""

    def __init__(self, name: str, scratch: Path) -> None:
        self.folder = scratch / "shop"
        self.variables = {key: value for key, value in os.environ.items() if key != "CI"}
        self.variables |= {"XDG_CONFIG_HOME": str(scratch / "config"), "DRILL_PROFILE": "sandbox"}
        if name in WITH_EVIDENCE:
            clone = ["git", "clone", "--quiet", "--branch", "limit-memory"]
            subprocess.run([*clone, RELEASED / f"{name}.bundle", self.folder], check=True)
            self.run("git archive origin/drill-evidence | tar --extract --directory evidence")
        else:
            shutil.copytree(RELEASED / name, self.folder)
            self.run("git init -q; git add --all; git -c user.name=t -c user.email=t@example.org commit -qm Shop")

    def run(self, script: str) -> str:
        """Runs a script that must succeed, and returns what it has printed."""
        command = ["bash", "-eo", "pipefail", "-c", script]
        ended = subprocess.run(command, cwd=self.folder, env=self.variables, input="", capture_output=True, text=True)
        assert ended.returncode == 0, ended.stdout + ended.stderr
        return ended.stdout

    def report(self, run: str) -> str:
        return self.run(f'"$DRILLCTL" report --run {run} --out ../report.html; cat ../report.html')
