"""`swift test` on macOS itself."""

import os
import re
import subprocess

import pytest
from simulated_mac import REPOSITORY


@pytest.mark.slow(minutes=0.5)
def test_the_first_error_has_the_command_of_the_readme(tmp_path):
    manifest = (REPOSITORY / "Package.swift").read_text()
    (tmp_path / "Package.swift").write_text(manifest.replace("#if os(macOS)", "#if os(Linux)"))
    (tmp_path / "Scripts").symlink_to(REPOSITORY / "Scripts")
    variables = {name: value for name, value in os.environ.items() if not name.startswith("DRILL")}
    command = ["swift", "test", "--filter", "VaultSeal"]
    ended = subprocess.run(command, cwd=tmp_path, env=variables, capture_output=True, text=True, timeout=300)
    advice = re.search(r"(?m)^(make drill.*?) +#", (REPOSITORY / "README.md").read_text())[1]
    printed = ended.stdout + ended.stderr
    assert ended.returncode != 0
    assert f"`{advice}`" in re.search("error: .*", printed)[0], printed
