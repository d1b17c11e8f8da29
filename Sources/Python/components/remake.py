"""remake.py SECONDS: stops a service, deletes some of its files, starts it, and prints those that are back the same.

Its input is a RemakeTrial. The service stops first, since one that saves its memory when it ends makes nothing again.
"""

import json
import shutil
import subprocess
import sys
import time
from pathlib import Path


def content(path: Path) -> bytes | None:
    try:
        return path.read_bytes()
    except OSError:
        return None


def tell_services(verb: str, units: list[str], containers: list[str]) -> bool:
    engine = "docker" if shutil.which("docker") else "podman"
    commands = [[program, verb, *names] for program, names in (("systemctl", units), (engine, containers)) if names]
    return all(subprocess.run(command, capture_output=True).returncode == 0 for command in commands)


def main(seconds: float) -> list[str]:
    trial = json.load(sys.stdin)
    paths = {name: Path(path) for name, path in trial["paths"].items()}
    before = {name: found for name, path in paths.items() if (found := content(path)) is not None}
    if not tell_services("stop", trial["units"], trial["containers"]):
        return []
    for name in before:
        paths[name].unlink(missing_ok=True)
    tell_services("start", trial["units"], trial["containers"])
    deadline = time.monotonic() + seconds
    while True:
        back = [name for name in before if content(paths[name]) == before[name]]
        if len(back) == len(before) or time.monotonic() > deadline:
            return back
        time.sleep(0.2)


if __name__ == "__main__":
    print(json.dumps(main(float(sys.argv[1]))))
