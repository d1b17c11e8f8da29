"""A temporary folder as the root of new namespaces, with this host's /usr and no network."""

import os
import subprocess
from pathlib import Path

CACHE = Path(os.environ.get("DRILL_CACHE") or Path.home() / ".cache/recovery-drills")
# Without root, servers get their users from the subordinate ids.
AS_ROOT = [] if os.geteuid() == 0 else ["unshare", "--map-auto", "--map-root-user"]
SPACES = ["--mount", "--net", "--ipc", "--pid"]
# Debian gives an ordinary user no /usr/sbin, where pivot_root is.
HOST_PATH = "/usr/sbin:/usr/bin:/sbin:/bin"
VARIABLES = {"PATH": "/tools:/usr/local:/usr/sbin:/usr/bin", "HOME": "/root", "LANG": "C.UTF-8"}
PIPES = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
# No step is joined to another by `&&`, since `sh -e` ignores a failure there.
START = """
mount --bind . .
cd "$PWD"
chmod 755 .
mkdir -p old usr proc dev etc/alternatives run root srv opt safe tools var/lib/dpkg var/log
mkdir -m 1777 tmp var/tmp
mount --rbind /dev dev
mount -t tmpfs tmpfs dev/shm
mount -t proc proc proc
for folder in /usr /etc/alternatives /var/lib/dpkg; do mount --bind -o ro $folder .$folder; done
# What this host has installed by hand is none of the test's business.
mount -t tmpfs tmpfs usr/local
mount -t tmpfs tmpfs usr/share
for name in mysql mariadb postgresql zoneinfo git-core; do
    [ ! -d /usr/share/$name ] || mount --bind -o ro,X-mount.mkdir /usr/share/$name usr/share/$name
done
for bao in "$0"/tools/openbao-*[0-9]; do [ ! -d "$bao" ] || mount --bind -o ro "$bao" tools; done
for folder in bin sbin lib lib64; do ln -s usr/$folder $folder; done
cp /etc/passwd /etc/group /etc/ld.so.cache /etc/debian_version etc
echo 127.0.0.1 localhost >etc/hosts
ip link set lo up
pivot_root . old
umount --lazy /old
echo ready
exec cat
"""


class NotIsolated(Exception):
    """A test's commands would reach this host's own files."""


class Namespaces:
    """Tests delete folders such as /srv/git in here. So it exists only once it has proved that its root is its own."""

    def __init__(self, folder):
        self.folder, self.clients = folder, []
        command = [*AS_ROOT, "unshare", *SPACES, "--fork", "--kill-child", "sh", "-ec", START, CACHE]
        self.process = subprocess.Popen(command, cwd=folder, env={"PATH": HOST_PATH}, umask=0o022, **PIPES)
        try:
            if self.process.stdout.readline() != "ready\n":
                raise NotIsolated("the test machine did not start; its standard error says why")
            self.pid = Path(f"/proc/{self.process.pid}/task/{self.process.pid}/children").read_text().strip()
            own = folder.stat()
            if self.run("stat --printf %d:%i /") != f"{own.st_dev}:{own.st_ino}":
                raise NotIsolated(f"the root of the test machine is not {folder}")
        except BaseException:
            self.close()
            raise

    def inside(self, script):
        enter = ["nsenter", f"--target={self.pid}", *SPACES, *["--user"] * bool(AS_ROOT)]
        return [*enter, "bash", "-euo", "pipefail", "-c", script]

    def open(self, script):
        """Starts a program that stays until its input ends, with pipes to it and from it."""
        self.clients.append(subprocess.Popen(self.inside(script), env=VARIABLES, bufsize=1, **PIPES))
        return self.clients[-1]

    def run(self, script, text=None, check=True):
        command = self.inside(script)
        done = subprocess.run(command, input=text or "", env=VARIABLES, capture_output=True, text=True, timeout=90)
        assert not check or done.returncode == 0, done.stdout + done.stderr
        return done.stdout if done.returncode == 0 else None

    def close(self):
        # All of its processes end with the first one.
        for process in (self.process, *self.clients):
            process.communicate()
        subprocess.run([*AS_ROOT, "rm", "-rf", "--one-file-system", self.folder], check=True)
