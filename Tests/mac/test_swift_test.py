"""`swift test` on macOS itself."""

import re
import subprocess

from simulated_mac import DEADLINE, REPOSITORY


def test_the_target_that_macos_adds_stops_the_build_with_the_command_that_works():
    manifest = (REPOSITORY / "Package.swift").read_text()
    folder = re.search(r'#if os\(macOS\)[^#]*\.testTarget\(name: "\w+", path: "([^"]+)"\)', manifest)[1]
    command = ["swiftc", "-parse", *(REPOSITORY / folder).glob("*.swift")]
    result = subprocess.run(command, capture_output=True, text=True, timeout=DEADLINE)
    assert result.returncode != 0
    assert re.search("error: .*`make drill FILTER=VaultSeal`", result.stderr)
