"""Has the machine's own cron start one job now.

A second cron is started in a mount namespace, where the job's table has one more line: the same job, at `@reboot`. So
cron itself accepts or refuses the table, and gives the job its shell and its variables. No real file is changed.
"""

import contextlib
import ctypes
import glob
import os
import re
import select
import signal
import socket
import subprocess
import tempfile
import time
from pathlib import Path
from typing import BinaryIO

CLONE_NEWNS, MS_BIND, MS_REC, MS_SLAVE, MNT_DETACH = 0x20000, 0x1000, 0x4000, 0x80000, 2
# Cron reads this just before it starts a job. A pipe in its place holds the job back until the real tables are visible
# again, since it may save /etc.
PAM = "/etc/pam.d/cron"
BAD_NAME = "its name may have only letters, digits, `_` and `-`"
NOT_FOUND = 127
PROGRESS = re.compile(r"[-\d\s:.%#kMG]+")

libc = ctypes.CDLL(None, use_errno=True)


class Failed(Exception):
    """A job has not succeeded."""


class NeverRuns(Failed):
    """Its scheduler does not start a job as it is written."""


def checked(result: int) -> None:
    if result:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


class SecondCron:
    def __init__(self, scratch: Path) -> None:
        checked(libc.unshare(CLONE_NEWNS))
        checked(libc.mount(None, b"/", None, MS_REC | MS_SLAVE, None))
        self.scratch = scratch
        self.covered: list[str] = []
        self.logged = ""
        self.log = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        self.log.bind(str(scratch / "log"))
        checked(libc.mount(bytes(scratch / "log"), b"/dev/log", None, MS_BIND, None))
        self.pam = Path(PAM).read_bytes()
        os.mkfifo(scratch / "pam")
        self.cover(PAM, scratch / "pam")
        self.show("/run/crond.pid", b"")

    def cover(self, path: str, other: Path) -> None:
        checked(libc.mount(bytes(other), os.fsencode(path), None, MS_BIND, None))
        self.covered.append(path)

    def show(self, path: str, text: bytes) -> None:
        """Gives a file another text, with the same owner and mode."""
        copy, status = self.scratch / str(len(self.covered)), os.stat(path)
        copy.write_bytes(text)
        os.chown(copy, status.st_uid, status.st_gid)
        copy.chmod(status.st_mode)
        self.cover(path, copy)

    def listen(self) -> None:
        while select.select([self.log], [], [], 0.02)[0]:
            self.logged += self.log.recv(4096).decode(errors="replace") + "\n"

    def launch(self, like: int) -> int | None:
        """Starts cron with the options of a running one. Returns the process that it has made for the job, if any."""
        Path("/run/crond.reboot").unlink(missing_ok=True)
        command = [*Path(f"/proc/{like}/cmdline").read_text().split("\0")[:-1], "-f", "-L", "4"]
        quiet = subprocess.DEVNULL
        with subprocess.Popen(command, stdin=quiet, stdout=quiet, stderr=quiet, umask=0o022) as daemon:
            try:
                while "@reboot jobs" not in self.logged or status_of(daemon.pid)[0] != "S":
                    if daemon.poll() is not None:
                        raise Failed(f"cron could not be started: {self.logged.strip()}")
                    self.listen()
                daemon.send_signal(signal.SIGSTOP)
                processes = sorted(int(name) for name in os.listdir("/proc") if name.isdigit())
                children = [pid for pid in processes if status_of(pid)[1] == str(daemon.pid)]
            finally:
                daemon.kill()
        # If a minute has just begun, the first cron starts its jobs.
        for other in children[1:]:
            os.kill(other, signal.SIGKILL)
        return children[0] if children else None

    def finish(self, child: int) -> tuple[int, str]:
        """Lets the job run. Returns its exit status, and the last line of the mail that cron would send."""
        with open(self.scratch / "pam", "wb") as pipe:
            mail = mail_of(child)
            for path in self.covered:
                checked(libc.umount2(os.fsencode(path), MNT_DETACH))
            pipe.write(self.pam)
        while status_of(child)[0] != "Z":
            self.listen()
        self.listen()
        said = last_words(mail.read().decode(errors="replace")) if mail else ""
        if refusal := re.search(rf"\[{child}\]: (pam_\w+\(cron:account\).*|.*(?:denied|failure))", self.logged):
            raise NeverRuns(f"cron refuses its user: {refusal[1]}")
        end = re.search(r"grandchild #\d+ (?:failed with exit status (\d+)|terminated by signal)", self.logged)
        return int(end[1] or 128) if end else 0, said


def last_words(output: str) -> str:
    """The last line that says something. An indented line only continues an error."""
    # curl writes its error behind its progress, on the same line.
    lines = re.sub(r"(?<=[^\n])(?=curl: \(\d+\))", "\n", output).splitlines()
    said = [line for line in lines if re.match(r"\S", line) and not PROGRESS.fullmatch(line)]
    return (said or [line.strip() for line in lines if line.strip()] or [""])[-1]


def status_of(pid: int) -> list[str]:
    """The state of a process, and its parent."""
    with contextlib.suppress(OSError):
        return Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2].split()[:2]
    return ["Z", ""]


def mail_of(child: int) -> BinaryIO | None:
    """The deleted file in which cron collects a job's output."""
    files = [link for link in glob.glob(f"/proc/{child}/fd/*") if os.readlink(link).startswith("/tmp/")]
    return open(files[0], "rb") if files else None


def why_ignored(table: str, logged: str) -> str:
    name = os.path.basename(table)
    complaints = re.findall(rf"\((?:\*system\*)?(?:{re.escape(name)})?\) (.*)", logged)
    why = complaints[0] if complaints else BAD_NAME if re.search(r"[^\w-]", name) else "it gives no reason"
    return f"cron ignores {table}: {why}"


def start(daemon: int, table: str, index: int, job: str) -> None:
    """Runs a job, which is a line without its time, as if it were at that index of a table."""
    # Otherwise the second cron may reach the next minute.
    if (second := time.time() % 60) > 59:
        time.sleep(60 - second)
    with tempfile.TemporaryDirectory(dir="/run") as scratch:
        cron = SecondCron(Path(scratch))
        tables = ["/etc/crontab", *glob.glob("/etc/cron.d/*"), *glob.glob("/var/spool/cron/crontabs/*")]
        for one in filter(os.path.isfile, tables):
            lines = re.sub(rb"(?m)^([ \t]*)@reboot", rb"\1@yearly", Path(one).read_bytes()).split(b"\n")
            if one == table:
                lines.insert(index, os.fsencode(f"@reboot {job}"))
            cron.show(one, b"\n".join(lines))
        if not (child := cron.launch(like=daemon)):
            raise NeverRuns(why_ignored(table, cron.logged))
        status, said = cron.finish(child)
    said = said or f"exit status {status}"
    if status and re.search(r"(?<!\\)%", job):
        raise NeverRuns(f"cron ends the command at its first `%`, so write `\\%` ({said})")
    # PATH plays no part for a program whose name has a slash.
    if status == NOT_FOUND and re.search(r": [^\s/:]+: (command )?not found", said):
        raise NeverRuns(f"a program is not on cron's PATH, so write its whole path ({said})")
    if status == NOT_FOUND:
        raise NeverRuns(f"a program was not found ({said})")
    if status:
        raise Failed(said)
