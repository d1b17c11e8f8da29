"""A Mac and its VM in a temporary folder. The scripts of both sides are the real ones; see stand-ins/ for the rest."""

import contextlib
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from functools import partial
from pathlib import Path

from Tests.Support.isolation import Isolation

REPOSITORY = Path(__file__).resolve().parents[3]
STAND_INS = Path(__file__).resolve().parent / "stand-ins"
DEADLINE = 60
MAC_TOOLS = os.environ.get("MAC_TOOLS")
SWIFT_TEST = ["swift", "test", "--skip-build"]
BUILD_SECONDS = 600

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

# As Lima writes it.
SSH_CONFIG = """
Host lima-recovery-drills
  IdentityFile "{folder}/user"
  StrictHostKeyChecking no
  UserKnownHostsFile /dev/null
  IdentitiesOnly yes
  ControlMaster auto
  ControlPath "{folder}/ssh.sock"
  ControlPersist yes
  Hostname 127.0.0.1
  Port 60022
"""


def swift_folder():
    """The toolchain's `usr`; the `swift` on PATH may be a wrapper."""
    paths = json.loads(subprocess.check_output(["swift", "-print-target-info"]))["paths"]
    return Path(paths["runtimeResourcePath"]).parents[1]


def write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


def wait_until(condition, describe, seconds=DEADLINE):
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline, describe()
        time.sleep(0.01)


def wait_for(file, text="", seconds=DEADLINE):
    """Waits until a file is there and contains a text."""
    wait_until(
        lambda: file.exists() and text in file.read_text(),
        lambda: f"{file} lacks {text!r}:\n{file.read_text()}" if file.exists() else f"{file} did not appear",
        seconds,
    )


class Mac:
    def __init__(self, world, manager, enter, vm_network):
        """`enter` makes the beginning of a Mac's command from its folder. `vm_network` enters the VM's network."""
        self.world = world
        self.manager = manager
        self.enter = enter
        self.home = world / "Users/Ann Lee"
        for folder in "bin", "tmp", "lima", "vm/ssh", "vm/bin", "vm/home", "vm/Users", self.home:
            (world / folder).mkdir(parents=True)
        for name in (
            manager,
            "uname",
            "caffeinate",
            "sysctl",
            "sw_vers",
            "netstat",
            "ssh",
            "vm-port",
            "xcode-select",
            "osascript",
        ):
            (world / "bin" / name).symlink_to(STAND_INS / "mac")
        for name in "sudo", "findmnt", "stand-in":
            (world / "vm/bin" / name).symlink_to(STAND_INS / "vm")
        for key in "lima/user", "vm/ssh/ssh_host_ed25519_key":
            subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", world / key], check=True)
        write(world, {"lima/ssh.config": SSH_CONFIG.format(folder=world / "lima")})
        write(world, {"vm/home/.ssh/authorized_keys": (world / "lima/user.pub").read_text()})
        # Foundation takes `~` from this file, and not from HOME.
        write(world, {"vm/passwd": Path("/etc/passwd").read_text().replace(":/root:", f":{world}/vm/home:")})
        self.environment = {
            "WORLD": str(world),
            "HOME": str(self.home),
            "TMPDIR": f"{world}/tmp/",
            "PATH": ":".join(filter(None, [f"{world}/bin", MAC_TOOLS, "/usr/bin", "/bin"])),
            "VM_NETWORK": " ".join(vm_network),
            "VM_SSHD": f"{sys.executable} {STAND_INS}/sshd.py",
            "CHIP": "Apple M4 Pro",
            "MACOS": "15.5",
            "DRILL_VM": "lima" if manager == "limactl" else manager,
        }
        write(self.home, {".gitconfig": "[user]\nname = Ann\nemail = ann@example.org\n[init]\ndefaultBranch = main\n"})

        self.checkout = self.home / "my code/recovery drills"
        scripts = self.checkout / "Sources/Mac"
        shutil.copytree(REPOSITORY / "Sources/Mac", scripts)
        shutil.copytree(REPOSITORY / "Scripts/git", self.checkout / "Scripts/git")
        shutil.copytree(REPOSITORY / "Scripts/mac", self.checkout / "Scripts/mac", symlinks=True)
        if MAC_TOOLS and Path(MAC_TOOLS, "bash").exists():
            for script in scripts / "make.sh", scripts / "drillctl":
                script.write_text(script.read_text().replace("#!/bin/bash", f"#!{MAC_TOOLS}/bash", 1))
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

    def build_swift_package(self):
        """Gives the checkout the real suites, and builds them by the manifest's part for macOS."""
        manifest = (REPOSITORY / "Package.swift").read_text().replace("#if os(macOS)", "#if os(Linux)")
        shutil.copytree(REPOSITORY / "Drills", self.checkout / "Drills", dirs_exist_ok=True)
        self.repository(self.checkout, {"Package.swift": manifest})
        self.environment["PATH"] += f":{swift_folder()}/bin"
        self.environment["SWIFT_WARNINGS_AS_ERRORS"] = "1"
        self.run("swift", "build", "--build-tests", seconds=BUILD_SECONDS)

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

    def project(self, manifest="", name="infra"):
        """A repository of the user's with one profile, and without a map."""
        files = {"drills/home/profile.yml": f"root: ../..\n{manifest}\n", ".gitignore": ".env\n*.tar\n/evidence/\n"}
        return self.repository(self.home / "my code" / name, files)

    def publish(self, repository):
        """Gives a repository a remote that has its current branch, and returns that."""
        server = self.home / f"server/{repository.name}.git"
        self.git(self.home, "init", "--bare", server)
        self.git(repository, "remote", "add", "origin", server)
        self.git(repository, "push", "--set-upstream", "origin", "HEAD")
        return server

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
            [*self.enter(cwd or self.checkout), *command],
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

    @contextlib.contextmanager
    def until_ctrl_c(self, *arguments, cwd):
        """Runs drillctl while the block lasts, and gives the file of its output."""
        with tempfile.NamedTemporaryFile("w", dir=self.world, suffix=".log", delete=False) as log:
            streams = {"stdin": subprocess.DEVNULL, "stdout": log, "stderr": log}
            with self.start(self.drillctl, *arguments, cwd=cwd, streams=streams) as drillctl:
                try:
                    yield Path(log.name)
                finally:
                    os.killpg(drillctl.pid, signal.SIGINT)
                    drillctl.wait(DEADLINE)
        assert drillctl.returncode == -signal.SIGINT, Path(log.name).read_text()

    def run(self, *command, status=0, given="", seconds=DEADLINE, **options):
        with self.start(*command, **options) as process:
            out, err = process.communicate(given, timeout=seconds)
        assert process.returncode == status, out + err
        return subprocess.CompletedProcess(command, status, out, err)

    def calls(self, *beginnings):
        file = self.world / "calls"
        return [line for line in file.read_text().splitlines() if line.startswith(beginnings)] if file.exists() else []


@contextlib.contextmanager
def isolated_mac(folder, manager, toolchain=None):
    """Tests send signals to the Mac's commands, and connect to its loopback. So only the VM has its own network."""
    readable = filter(None, [MAC_TOOLS, toolchain])
    with contextlib.closing(Isolation.around(folder, *readable, shares_processes=True)) as isolation:
        isolation.run("mkdir /etc/ssh")
        enter = partial(isolation.enter, without=["net"])
        yield Mac(folder, manager, enter, vm_network=["nsenter", f"--target={isolation.pid}", "--net"])
