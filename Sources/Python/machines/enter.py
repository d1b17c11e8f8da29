"""Runs a command as root of a running container machine, and exits as that does.

    enter.py CGROUP PID PROGRAM ARGUMENT...

PID is the machine's first process, and PROGRAM an absolute path in the machine. It must be started as machine.py must.

nsenter(1) cannot do this job. It stops when its command is stopped, and systemd stops every process for a moment while
it shuts down. Nobody in the machine can continue nsenter, and the machine cannot end before the command is reaped.
Also, nsenter's child appears in the machine with the user's own id, and the machine's root could trace it.

This runs for every command, so it imports little. It must import nothing once it sees the machine's files.
"""

import ctypes
import os
import sys

#: The id that the machine's root has here.
MACHINE_ROOT = 1
NAMESPACES = ("cgroup", "ipc", "uts", "net", "pid", "mnt", "user")


def enter(cgroup: str, first: str) -> None:
    """Makes this process the machine's root. Only its children are among the machine's processes."""
    setns = ctypes.CDLL(None, use_errno=True).setns
    with open(f"{cgroup}/cgroup.procs", "wb", buffering=0) as processes:
        processes.write(b"0")
    # The pipes become the machine's, or the command could not open /dev/stdout.
    for pipe in (0, 1, 2):
        os.fchown(pipe, MACHINE_ROOT, MACHINE_ROOT)
    for namespace in [os.open(f"/proc/{first}/ns/{kind}", os.O_RDONLY) for kind in NAMESPACES]:
        if setns(namespace, 0) != 0:
            raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
        os.close(namespace)
    os.setgroups([])
    os.setresgid(0, 0, 0)
    os.setresuid(0, 0, 0)


def added_variables() -> dict[bytes, bytes]:
    """Those that the sandbox gives to all programs of this machine (trust.sh)."""
    try:
        with open("/etc/sandbox.env", "rb") as file:
            return dict(line.partition(b"=")[::2] for line in file.read(4096).split())
    except OSError:
        return {}


def run(command: list[str]) -> int:
    """Returns the command's exit status as a shell gives it."""
    child = os.fork()
    if child == 0:
        os.execve(command[0], command, {**os.environb, **added_variables()})
    status = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
    return status if status >= 0 else 128 - status


def main() -> int:
    try:
        enter(cgroup=sys.argv[1], first=sys.argv[2])
        return run(sys.argv[3:])
    except OSError as error:
        os.write(2, f"cannot enter the machine: {error}\n".encode())
        return 126


if __name__ == "__main__":
    os._exit(main())
