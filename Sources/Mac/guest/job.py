"""One command of the Mac's, which another connection can interrupt and wait for."""

import contextlib
import fcntl
import os
import shutil
import signal
import socket
import subprocess
import sys
import time
from pathlib import Path

from wire import read_list, read_text, unpack

GUEST = Path(__file__).resolve().parent
PROGRAMS: dict[str, list[str]] = {
    "make": ["make"],
    "drillctl-of-checkout": ["bash", str(GUEST / "drillctl.sh"), "checkout"],
    "drillctl-installed": ["bash", str(GUEST / "drillctl.sh"), "installed"],
}
TEARDOWN_SECONDS = 240


def reserve(ports: list[str]) -> list[socket.socket]:
    """Takes the ports that are busy on the Mac, so that `forward` chooses ones that are free on both sides."""
    sockets = []
    for port in set(ports):
        with contextlib.suppress(OSError):
            sockets.append(socket.create_server(("127.0.0.1", int(port))))
    return sockets


class Job:
    """A folder from ../session.sh, with the files `command`, `environment`, and perhaps `key` and `busy-ports`."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    @property
    def project(self) -> Path:
        return Path(read_list(self.folder / "command")[0])

    def store(self) -> None:
        unpack(self.folder)

    def run(self) -> int:
        """Runs the command to its end, and returns its status as a shell would."""
        _, directory, kind, *arguments = read_list(self.folder / "command")
        environment = os.environ | dict(entry.split("=", 1) for entry in read_list(self.folder / "environment"))
        environment |= {"PATH": f"{environment['PATH']}:/opt/swift/usr/bin", "DRILL_VM_PROJECT": str(self.project)}
        key = self.folder / "key"
        if key.exists():
            environment["DRILL_KEY"] = str(key)
        # The Mac's current folder may be empty or ignored.
        os.makedirs(directory, exist_ok=True)

        # Unlike ignoring a signal, a handler is not inherited.
        for number in signal.SIGINT, signal.SIGHUP:
            signal.signal(number, lambda *_: None)
        with open(self.folder / "running", "w") as running:
            fcntl.flock(running, fcntl.LOCK_EX)
            try:
                # Only the terminal's own process group may read from it.
                group = None if os.isatty(0) else 0
                reserved = reserve(read_text(self.folder / "busy-ports").split())
                output = subprocess.PIPE if reserved else None
                child = subprocess.Popen(
                    PROGRAMS[kind] + arguments, cwd=directory, env=environment, process_group=group, stdout=output
                )
                print(os.getpgid(child.pid), file=running, flush=True)
                if (self.folder / "interrupted").exists():
                    self.interrupt()
                for line in child.stdout or []:
                    # `forward` prints nothing before it has chosen its ports.
                    while reserved:
                        reserved.pop().close()
                    os.write(sys.stdout.fileno(), line)
                status = child.wait()
            finally:
                key.unlink(missing_ok=True)
                shutil.rmtree(self.folder / "backups", ignore_errors=True)
        return 128 - status if status < 0 else status

    def interrupt(self) -> None:
        """Does what Ctrl-C does. A command that has not begun yet gets the signal from `run`."""
        (self.folder / "interrupted").touch()
        group = read_text(self.folder / "running")
        if group and self._is_running():
            with contextlib.suppress(ProcessLookupError):
                os.killpg(int(group), signal.SIGINT)

    def finish(self) -> None:
        """Removes the job. If its connection ended before it did, it is interrupted and given time to tear down."""
        # A second interrupt would cut the teardown short.
        if not (self.folder / "interrupted").exists():
            self.interrupt()
        deadline = time.monotonic() + TEARDOWN_SECONDS
        while self._is_running():
            if time.monotonic() > deadline:
                raise TimeoutError(f"the command still runs {TEARDOWN_SECONDS} s after Ctrl-C: see `drillctl list`")
            time.sleep(0.1)
        shutil.rmtree(self.folder)

    def _is_running(self) -> bool:
        with open(self.folder / "running", "a") as running:
            try:
                fcntl.flock(running, fcntl.LOCK_SH | fcntl.LOCK_NB)
            except BlockingIOError:
                return True
        return False
