"""A Mac and its VM in a temporary folder. The scripts of both sides are the real ones; see stand-ins/ for the rest."""

import contextlib
import os
import shutil
import signal
import subprocess
import time
from pathlib import Path

REPOSITORY = Path(__file__).resolve().parents[2]
STAND_INS = Path(__file__).resolve().parent / "stand-ins"
DEADLINE = 60

# What follows the real Makefile's block for macOS.
LINUX_TARGETS = """
drill test down:
\t@stand-in $@
build:
\t@echo make build >>"$$WORLD/calls"; echo compiling
\t@mkdir -p .build/debug; cp "$$WORLD/vm/bin/stand-in" .build/debug/drillctl
install:
\t@echo make install >>"$$WORLD/calls"
\t@mkdir -p "$(PREFIX)/bin"; cp "$$WORLD/vm/bin/stand-in" "$(PREFIX)/bin/drillctl"
endif
"""


def write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


def wait_for(file):
    deadline = time.monotonic() + DEADLINE
    while not file.exists():
        assert time.monotonic() < deadline, f"{file} did not appear"
        time.sleep(0.01)


class Mac:
    def __init__(self, world, manager):
        self.world, self.manager = world, manager
        self.home = world / "Users/Ann Lee"
        for folder in "bin", "tmp", "vm/bin", "vm/home", "vm/Users", self.home:
            (world / folder).mkdir(parents=True)
        for name in manager, "uname", "caffeinate", "sysctl", "sw_vers":
            (world / "bin" / name).symlink_to(STAND_INS / "mac")
        for name in "sudo", "findmnt", "stand-in":
            (world / "vm/bin" / name).symlink_to(STAND_INS / "vm")
        tools = os.environ.get("MAC_TOOLS")
        self.environment = {
            "WORLD": str(world),
            "HOME": str(self.home),
            "TMPDIR": f"{world}/tmp/",
            "PATH": ":".join(filter(None, [f"{world}/bin", tools, "/usr/bin", "/bin"])),
            "CHIP": "Apple M4 Pro",
            "MACOS": "15.5",
            "DRILL_VM": "lima" if manager == "limactl" else manager,
        }
        write(self.home, {".gitconfig": "[user]\nname = Ann\nemail = ann@example.org\n[init]\ndefaultBranch = main\n"})

        self.checkout = self.home / "my code/recovery drills"
        scripts = self.checkout / "Scripts/mac"
        shutil.copytree(REPOSITORY / "Scripts/mac", scripts)
        if tools and Path(tools, "bash").exists():
            for script in scripts / "make.sh", scripts / "drillctl":
                script.write_text(script.read_text().replace("#!/bin/bash", f"#!{tools}/bash", 1))
        head, separator, _ = (REPOSITORY / "Makefile").read_text().partition("\nelse\n")
        self.drillctl = scripts / "drillctl"
        write(self.checkout, {"Scripts/setup.sh": '#!/bin/sh\necho "setup.sh $*" >>"$WORLD/calls"\n'})
        (self.checkout / "Scripts/setup.sh").chmod(0o755)
        self.repository(
            self.checkout,
            {
                "Makefile": head + separator + LINUX_TARGETS,
                ".gitignore": ".build/\n/evidence/\n.drill-profile\n",
                "RECOVERY_MAP.md": "map\n",
                **dict.fromkeys(["Package.swift", "Sources/a.swift", "Drills/a.swift", "Fixtures/a", "Ansible/a"], ""),
            },
        )
        self.in_vm("true")

    def git(self, folder, *arguments):
        command = ["git", *arguments]
        return subprocess.run(
            command, cwd=folder, env=self.environment, check=True, capture_output=True, text=True
        ).stdout

    def repository(self, folder, files):
        write(folder, files)
        for command in ["init"], ["add", "."], ["commit", "--message", "first"]:
            self.git(folder, *command)
        return folder

    def in_vm(self, script):
        """Sets what the next drill, or the next drillctl, does."""
        (self.world / "next").write_text(script)
        (self.world / "next").replace(self.world / "command")

    def copy_of(self, path):
        return self.world / "vm" / path.relative_to(self.world)

    @contextlib.contextmanager
    def start(self, *command, cwd=None, streams=None, **variables):
        """Starts a command in a process group of its own, as a shell does."""
        streams = streams or {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
        environment = self.environment | variables
        with subprocess.Popen(
            command,
            cwd=cwd or self.checkout,
            env=environment,
            text=True,
            start_new_session=True,
            # Tests that were started in the background ignore SIGINT, which a command at a terminal does not.
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
            **streams,
        ) as process:
            try:
                yield process
            finally:
                process.kill()

    def run(self, *command, status=0, given="", **options):
        with self.start(*command, **options) as process:
            out, err = process.communicate(given, timeout=DEADLINE)
        assert process.returncode == status, out + err
        return subprocess.CompletedProcess(command, status, out, err)

    def calls(self, *beginnings):
        file = self.world / "calls"
        return [line for line in file.read_text().splitlines() if line.startswith(beginnings)] if file.exists() else []
