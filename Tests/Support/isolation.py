"""The place for each test that runs a runbook, a set-up script or a server without a lab."""

import json
import os
import shlex
import subprocess
import sys
import tempfile
import time
from pathlib import Path

REPOSITORY = Path(__file__).resolve().parents[2]
TOOLS = Path(os.environ.get("DRILL_CACHE") or Path.home() / ".cache/recovery-drills") / "tools"
PIPES = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
DEVICES = {f"/dev/{name}" for name in ("null", "zero", "full", "random", "urandom", "tty", "pts/ptmx")}
SYSTEM = """
--dev /dev --perms 1777 --tmpfs /dev/shm --proc /proc --perms 1777 --dir /tmp --perms 1777 --dir /var/tmp
--ro-bind /usr /usr --tmpfs /usr/local --ro-bind /etc/alternatives /etc/alternatives
--symlink usr/bin /bin --symlink usr/sbin /sbin --symlink usr/lib /lib --symlink usr/lib64 /lib64
""".split()


class NotIsolated(Exception):
    """A test's commands could change this host."""


def read_only(*paths):
    """The options that show these paths of the host, as far as they exist."""
    return [word for path in paths for word in ("--ro-bind-try", path, path)]


class Isolation:
    """New namespaces with an empty folder as their root, the host's programs, and only a loopback.

    Tests delete folders such as /srv/git in here. So it exists only once it has proved that the host is out of reach.
    """

    def __init__(self, root, mounts=(), folder=None, has_users=False, shares_processes=False):
        """`mounts` are options of bwrap. `folder` keeps its path and is writable, and commands begin in it."""
        self.root = root
        self.folder = folder
        self.spaces = ["user", "mount", "ipc", "net"] + ([] if shares_processes else ["pid"])
        self.variables = {"PATH": "/usr/sbin:/usr/bin", "HOME": str(folder or "/root"), "LANG": "C.UTF-8"}
        self.clients = []
        self.as_owner = ["unshare", "--map-auto", "--map-root-user"] if has_users and os.getuid() else []
        self.fill_root()
        command = ["bwrap", "--unshare-ipc", "--unshare-net", "--bind", root, "/", *SYSTEM, *mounts]
        if not shares_processes:
            command += ["--unshare-pid", "--as-pid-1"]
        if folder:
            command += ["--bind", folder, folder]
        self.process = self.start([*command, "sh", "-c", "echo ready; cat; exit"], has_users)
        try:
            if self.process.stdout.readline() != "ready\n":
                raise NotIsolated("the isolation did not start; its standard error says why")
            self.pid = Path(f"/proc/{self.process.pid}/task/{self.process.pid}/children").read_text().strip()
            self.prove()
        except BaseException:
            self.close()
            raise

    @classmethod
    def around(cls, folder, *readable, **options):
        """One that can write to this folder, and read this repository, its tools and this Python."""
        shown = {REPOSITORY, TOOLS, Path(sys.prefix), Path(sys.base_prefix), *map(Path, readable)} - {Path("/usr")}
        return cls(Path(tempfile.mkdtemp(dir=folder.parent)), read_only(*sorted(shown)), folder, **options)

    def fill_root(self):
        script = """chmod 755 .; mkdir -p etc run root srv opt var/lib var/log
            cp /etc/passwd /etc/group /etc/ld.so.cache /etc/debian_version etc; echo 127.0.0.1 localhost >etc/hosts"""
        subprocess.run(["sh", "-ec", script], cwd=self.root, umask=0o022, check=True)

    def start(self, command, has_users):
        """Starts a command as the root of a new user namespace, who cannot make devices or load modules."""
        options = {"env": {"PATH": "/usr/bin"}, "umask": 0o022, **PIPES}
        if os.getuid() or not has_users:
            return subprocess.Popen([*(self.as_owner or ["unshare", "--map-root-user"]), *command], **options)
        # Root has no subordinate ids, and writes the maps himself.
        wait_for_maps = ["unshare", "--user", "sh", "-ec", 'echo; read -r _; exec "$@"', "sh"]
        process = subprocess.Popen([*wait_for_maps, *command], **options)
        process.stdout.readline()
        for name in "uid_map", "gid_map":
            Path(f"/proc/{process.pid}/{name}").write_text("0 0 65536")
        print(file=process.stdin, flush=True)
        return process

    def prove(self):
        for name in "user", "net":
            if os.path.samefile(f"/proc/{self.pid}/ns/{name}", f"/proc/self/ns/{name}"):
                raise NotIsolated(f"it has the host's {name} namespace")
        own = self.root.stat()
        if self.run("stat --printf %d:%i /") != f"{own.st_dev}:{own.st_ino}":
            raise NotIsolated(f"its root is not {self.root}")
        if devices := set(self.run("find /dev -xtype b,c ! -type l").split()) - DEVICES:
            raise NotIsolated(f"it has these devices: {sorted(devices)}")
        listing = "findmnt --json --list --output TARGET,MAJ:MIN,VFS-OPTIONS --types noproc,binfmt_misc,autofs"
        hosts = {one["maj:min"] for one in json.loads(subprocess.check_output(listing.split()))["filesystems"]}
        for one in json.loads(self.run(listing))["filesystems"]:
            is_open = one["maj:min"] in hosts and one["vfs-options"].startswith("rw")
            if is_open and one["target"] not in {"/", str(self.folder), *DEVICES}:
                raise NotIsolated(f"it can write to the host through {one['target']}")

    def enter(self, cwd=None, without=()):
        """The beginning of a command that runs inside, but for the namespaces in `without`."""
        spaces = [f"--{name}" for name in self.spaces if name not in without]
        enter = ["/usr/bin/nsenter", f"--target={self.pid}", "--preserve-credentials", *spaces]
        return [*enter, "/usr/bin/env", f"--chdir={cwd or self.folder or '/'}"]

    def shell(self, script):
        return [*self.enter(), "/bin/bash", "-euo", "pipefail", "-c", script]

    def call(self, script, text=""):
        """Runs a script, and returns its exit status and what it has printed."""
        command = self.shell(script)
        return subprocess.run(command, input=text, env=self.variables, capture_output=True, text=True, timeout=120)

    def run(self, script, text=None, check=True):
        """The output of a script; None if it fails and may do so."""
        done = self.call(script, text or "")
        assert not check or done.returncode == 0, done.stdout + done.stderr
        return done.stdout if done.returncode == 0 else None

    def open(self, script):
        """Starts a program that stays until its input ends, with pipes to it and from it."""
        self.clients.append(subprocess.Popen(self.shell(script), env=self.variables, bufsize=1, **PIPES))
        return self.clients[-1]

    def serve(self, command, until):
        """Starts a server, and waits until another command succeeds."""
        self.run(f"setsid -f bash -ec {shlex.quote(command)} >/tmp/server.log 2>&1")
        deadline = time.monotonic() + 60
        while self.call(until).returncode != 0:
            assert time.monotonic() < deadline, self.run("cat /tmp/server.log")
            time.sleep(0.05)

    def close(self):
        # Its own processes end with the first one.
        for process in (self.process, *self.clients):
            process.communicate()
        subprocess.run([*self.as_owner, "rm", "-rf", "--one-file-system", self.root], check=True)
