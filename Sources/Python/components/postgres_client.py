#!/usr/bin/python3 -IS
"""pg_dump and its kin for the operator: those of the lab's newest server, since the host's may refuse that server.

The first call copies them from the machine or the container of that server, with their libraries.
"""

import contextlib
import glob
import os
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

CLIENTS = ("pg_dump", "pg_dumpall", "pg_restore", "pg_basebackup")


def newest_server() -> tuple[int, str]:
    """On a machine: the major version, and the server's folder in /proc."""
    found = [(0, "")]
    for file in glob.glob("/proc/[0-9]*/cwd/PG_VERSION"):
        with contextlib.suppress(OSError):
            if os.readlink(f"{(process := file.removesuffix('/cwd/PG_VERSION'))}/exe").endswith("/postgres"):
                found.append((int(float(Path(file).read_text())), process))
    return max(found, key=lambda one: (one[0], -int(one[1].rpartition("/")[2] or 0)))


def pack(process: str) -> None:
    """On a machine: prints an archive of the clients beside a server, their libraries and their loader."""
    folder = os.path.dirname(os.readlink(f"{process}/exe"))
    loader = re.findall(r"/\S*/ld-[^/\s]+", Path(f"{process}/maps").read_text())[0]
    os.chroot(f"{process}/root")
    files = {"loader": loader}
    for name in CLIENTS:
        if os.path.exists(program := f"{folder}/{name}"):
            libraries = subprocess.run([loader, "--list", program], capture_output=True, text=True).stdout
            files |= {name: program} | dict(re.findall(r"(?m)^\s*([^/\s]+) => (/\S+)", libraries))
    with tarfile.open(fileobj=sys.stdout.buffer, mode="w|", dereference=True) as archive:
        for name, path in files.items():
            archive.add(path, name)


def ask(machine: str, what: str) -> subprocess.Popen[bytes]:
    with open(__file__) as source:
        command = ["ssh", machine, f"sudo python3 -IS - {what}"]
        return subprocess.Popen(command, stdin=source, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)


def fetch(folder: Path) -> None:
    machines = set(re.findall(r"(?m)^[\w.-]+", Path("/safe/ssh/known_hosts").read_text()))
    asked = {machine: ask(machine, "version") for machine in machines}
    version, machine = max((int(one.communicate()[0] or 0), machine) for machine, one in asked.items())
    if version:
        folder.parent.mkdir(exist_ok=True)
        new, packing = tempfile.mkdtemp(dir=folder.parent), ask(machine, "pack")
        if subprocess.run(["tar", "-xC", new], stdin=packing.stdout).returncode == 0 == packing.wait():
            # Both ends of a pipe may have fetched them.
            with contextlib.suppress(OSError):
                os.rename(new, folder)


def main(called: str, *arguments: str) -> None:
    name, folder = os.path.basename(called), Path("/home/operator/.cache/postgresql")
    usual = shutil.which(name, path="/tools:/usr/local/bin:/usr/bin") or f"/usr/bin/{name}"
    if not usual.startswith("/tools/") and not folder.exists():
        fetch(folder)
    if not (folder / name).exists():
        os.execv(usual, [usual, *arguments])
    os.execv(folder / "loader", (name, "--library-path", folder, "--argv0", called, folder / name, *arguments))


if sys.argv == ["-", "version"]:
    print(newest_server()[0])
elif sys.argv == ["-", "pack"]:
    pack(newest_server()[1])
else:
    main(*sys.argv)
