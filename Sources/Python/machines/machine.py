"""Gives a container machine its namespaces and its root file system.

    machine.py boot SPEC                 runs the machine's systemd until it ends
    machine.py try-boot SPEC             does all that comes before systemd, which needs no layers
    machine.py with-root SPEC COMMAND... runs a program of the host beside the machine's files, which are in ./root
    machine.py as-root FOLDER COMMAND... runs a program of the host in a folder, which is made if there is none

SPEC is JSON. All run as the machine's root. They must be started as root of a user namespace in which id 0 is
the user's own and the ids from 1 on are subordinate ones: a machine gets only the latter.
"""

import contextlib
import ctypes
import json
import os
import re
import signal
import socket
import subprocess
import sys
import uuid
from collections.abc import Callable
from typing import NoReturn, NotRequired, TypedDict

# sched.h and sys/mount.h
NEW_MOUNT, NEW_CGROUP, NEW_UTS, NEW_IPC = 0x20000, 0x2000000, 0x4000000, 0x8000000
NEW_USER, NEW_PID, NEW_NET = 0x10000000, 0x20000000, 0x40000000
NO_SUID, NO_DEV, NO_EXEC = 2, 4, 8
BIND, RECURSIVE, PRIVATE, SHARED = 0x1000, 0x4000, 0x40000, 0x100000
INERT = NO_SUID | NO_DEV | NO_EXEC
DETACH = 2
PR_SET_PDEATHSIG = 1
SYS_PIVOT_ROOT = {"x86_64": 155, "aarch64": 41}

#: The exit status of `boot` when the machine asked to be booted again, as systemd-nspawn has it.
REBOOT = 133
#: The id that the machine's root has here.
MACHINE_ROOT = 1
#: The only devices of the host that a machine gets.
DEVICES = ("null", "zero", "full", "random", "urandom", "tty")

libc = ctypes.CDLL(None, use_errno=True)


class Files(TypedDict):
    """Where a machine's files are on the host."""

    layers: list[str]  # read-only, the uppermost first
    disk: str  # what the machine writes: `upper`, and `plain` for the folders below
    plain: list[str]  # folders that are no overlay, because they hold the upper layers of others


class Hardware(TypedDict):
    """What a machine is said to have; a limit is the business of the cgroup above its own."""

    memoryMB: int
    cpus: int


class Shared(TypedDict):
    """A folder that all machines of a lab have, on a disk that belongs to none of them."""

    disk: str
    folder: str


class Boot(Files):
    """What a machine is, beyond its files."""

    name: str
    address: str
    hardwareAddress: str
    isPluggedIn: bool
    hosts: str
    cgroup: str
    smallDisks: list[str]  # file systems of a fixed size
    hardware: NotRequired[Hardware]  # without it, the host's is shown
    shared: NotRequired[Shared]


def check(result: int, what: str) -> None:
    if result != 0:
        code = ctypes.get_errno()
        raise OSError(code, os.strerror(code), what)


def unshare(flags: int) -> None:
    check(libc.unshare(flags), "unshare")


def mount(source: str, target: str, kind: str = "", flags: int = 0, options: str = "") -> None:
    words = [os.fsencode(word) for word in (source, target, kind, options)]
    check(libc.mount(*words[:3], ctypes.c_ulong(flags), words[3]), f"mount {kind or source} on {target}")


def mount_new(kind: str, target: str, flags: int = 0, options: str = "") -> None:
    os.makedirs(target, exist_ok=True)
    mount(kind, target, kind, flags, options)


def bind(source: str, target: str) -> None:
    if os.path.isdir(source):
        os.makedirs(target, exist_ok=True)
    elif not os.path.exists(target):
        write(target, "")
    mount(source, target, flags=BIND)


def write(path: str, text: str) -> None:
    with open(path, "wb") as file:
        file.write(text.encode())


def read(path: str) -> str:
    with open(path, "rb") as file:
        return file.read().decode()


def describe(hardware: Hardware) -> dict[str, str]:
    """Returns the kernel's files in which programs look for memory and processors, as this machine shows them."""
    cpus, size = hardware["cpus"], hardware["memoryMB"] * 1024
    # What the machine uses is not measured, so all of it is free.
    memory = dict.fromkeys(("MemTotal", "MemFree", "MemAvailable", "CommitLimit"), size)

    def amount(line: re.Match[str]) -> str:
        return line[0] if line[1] == "Hugepagesize" else f"{line[1] + ':':<16}{memory.get(line[1], 0):>8}"

    def processor(number: int) -> str:
        own = {"processor": number, "core id": number, "physical id": 0, "siblings": cpus, "cpu cores": cpus}
        first = read("/proc/cpuinfo").partition("\n\n")[0]
        return re.sub(rf"(?m)^({'|'.join(own)})(\s*): .*", lambda line: f"{line[1]}{line[2]}: {own[line[1]]}", first)

    return {
        "/proc/meminfo": re.sub(r"(?m)^(\S+): +\d+", amount, read("/proc/meminfo")),
        "/proc/swaps": "Filename\tType\tSize\tUsed\tPriority\n",
        "/proc/cpuinfo": "".join(processor(number) + "\n\n" for number in range(cpus)),
        # Programs look up each of these in /sys, so the host must have it.
        "/sys/devices/system/cpu/online": f"0-{min(cpus, os.cpu_count() or 1) - 1}\n",
    }


def make_for_machine(folder: str) -> None:
    if not os.path.lexists(folder):
        os.mkdir(folder)
        os.chown(folder, MACHINE_ROOT, MACHINE_ROOT)


def ip(*lines: str, must_work: bool = True) -> None:
    result = subprocess.run(["ip", "-batch", "-"], input="\n".join(lines).encode(), stderr=subprocess.PIPE, check=False)
    if must_work and result.returncode != 0:
        sys.exit(f"ip cannot set up the machine's network: {' '.join(result.stderr.decode().split())}")


def execute(command: list[str], environment: dict[str, str]) -> NoReturn:
    # Python ignores these, and a program would inherit that.
    for ignored in (signal.SIGPIPE, signal.SIGXFSZ):
        signal.signal(ignored, signal.SIG_DFL)
    os.execvpe(command[0], command, environment)


def become_machine_root(namespaces: int = 0, outside: Callable[[str], None] = lambda _: None) -> None:
    """Moves this process into new namespaces, in which the user's own id does not exist.

    Only a process that stayed behind may say which ids there are. That one also calls `outside` with this one's
    folder in /proc.
    """
    own = os.path.realpath("/proc/self")  # its number is not this process's pid if /proc belongs to an outer namespace
    waiting, ready = os.pipe()
    helper = os.fork()
    if helper == 0:
        os.close(ready)
        if os.read(waiting, 1):
            for table in ("uid_map", "gid_map"):
                write(f"{own}/{table}", f"0 {MACHINE_ROOT} 65536")
            outside(own)
        os._exit(0)
    unshare(NEW_USER | namespaces)
    os.write(ready, b"1")
    if os.waitpid(helper, 0)[1] != 0:
        sys.exit(1)
    os.setgroups([])
    os.setresgid(0, 0, 0)
    os.setresuid(0, 0, 0)


def stage(files: Files) -> None:
    """Shows the machine's files in a new working folder: its root may not enter the folders that they are in."""
    unshare(NEW_MOUNT)
    mount("", "/", flags=RECURSIVE | PRIVATE)
    make_for_machine(files["disk"])
    mount_new("tmpfs", files["disk"] + ".stage", options="mode=755")
    os.chdir(files["disk"] + ".stage")
    os.mkdir("root")
    os.mkdir("empty")
    bind(files["disk"], "disk")
    for number, layer in enumerate(files["layers"]):
        bind(layer, f"layer{number}")
    for device in DEVICES:
        bind(f"/dev/{device}", device)


def mount_root(files: Files, further: Callable[[], None] = lambda: None) -> None:
    """Mounts the machine's file systems in ./root, and calls `further` with that as the root folder."""
    for part in ("upper", "work"):
        os.makedirs(f"disk/{part}", exist_ok=True)
    lower = ":".join(f"layer{number}" for number in range(len(files["layers"]))) or "empty"
    # No flush need reach the host's disk, since a power cut keeps the page cache. Such a mount leaves a mark behind.
    with contextlib.suppress(FileNotFoundError):
        os.unlink("disk/work/work/incompat/volatile/dirty")
    with contextlib.suppress(FileNotFoundError):
        os.rmdir("disk/work/work/incompat/volatile")
    options = f"volatile,userxattr,lowerdir={lower},upperdir=disk/upper,workdir=disk/work"
    mount("overlay", "root", "overlay", options=options)
    host, staged = os.open("/", os.O_PATH), os.open(".", os.O_PATH)
    # Links in the machine's files must not lead to the host's, so absolute paths are the machine's from here on.
    # Relative ones still start in the stage.
    os.chroot("root")
    for folder in files["plain"]:
        os.makedirs(f"disk/plain{folder}", exist_ok=True)
        bind(f"disk/plain{folder}", folder)
    mount_new("tmpfs", "/dev", NO_SUID, "mode=755")
    for device in DEVICES:
        bind(device, f"/dev/{device}")
    mount_new("devpts", "/dev/pts", NO_SUID | NO_EXEC, "newinstance,ptmxmode=666,mode=620,gid=5")
    os.symlink("pts/ptmx", "/dev/ptmx")
    os.symlink("/proc/self/fd", "/dev/fd")
    further()
    # This comes last: its links lead to this process's open folders, which are the host's.
    mount_new("proc", "/proc", INERT)
    os.fchdir(host)
    os.chroot(".")
    os.fchdir(staged)


def enter_root() -> None:
    """Makes the working folder the root, and unmounts the host's files."""
    check(libc.syscall(SYS_PIVOT_ROOT[os.uname().machine], b".", b"."), "pivot_root")
    check(libc.umount2(b".", DETACH), "unmount the host's files")
    os.chdir("/")


def run_first_process(body: Callable[[], None]) -> NoReturn:
    """Calls `body` as the first process of the new PID namespace, and exits as that ends."""
    first = os.fork()
    if first == 0:
        libc.prctl(PR_SET_PDEATHSIG, signal.SIGKILL)
        body()
    status = os.waitstatus_to_exitcode(os.waitpid(first, 0)[1])
    # This is how the kernel reports reboot(2) in a PID namespace.
    endings: dict[int, int] = {-signal.SIGHUP: REBOOT, -signal.SIGINT: 0}
    sys.exit(endings.get(status, status if status >= 0 else 128 - status))


def delegate(cgroup: str) -> int:
    """Makes an empty cgroup for the machine's systemd, and opens its list of processes."""
    for folder, _, _ in os.walk(cgroup, topdown=False):
        os.rmdir(folder)
    os.mkdir(cgroup)
    for name in (".", "cgroup.procs", "cgroup.threads", "cgroup.subtree_control"):
        os.chown(f"{cgroup}/{name}", MACHINE_ROOT, MACHINE_ROOT)
    return os.open(f"{cgroup}/cgroup.procs", os.O_WRONLY)


def boot(spec: Boot, is_trial: bool = False) -> NoReturn:
    name = spec["name"]
    shown = describe(spec["hardware"])
    # Programs tell by this that the machine has booted again.
    shown["/proc/sys/kernel/random/boot_id"] = f"{uuid.uuid4()}\n"

    def lay_cable(machine: str) -> None:
        # The kernel removes the cable of the last boot in its own time.
        ip(f"link delete dev {name}", must_work=False)
        ip(
            f"link add name {name} type veth peer name eth0 address {spec['hardwareAddress']} netns {machine}/ns/net",
            f"link set dev {name} master br0 {'up' if spec['isPluggedIn'] else 'down'}",
        )

    def furnish() -> None:
        if not os.path.lexists("/etc/hostname"):
            os.makedirs("/etc", exist_ok=True)
            write("/etc/hosts", spec["hosts"])
            write("/etc/hostname", name + "\n")
        # A kubelet does not start without the kernel's log, which is the host's.
        bind("null", "/dev/kmsg")
        for number in range(len(spec["smallDisks"])):
            bind(f"small{number}", f"/dev/small-disk-{number}")
        if "shared" in spec:
            bind(f"shared/plain{spec['shared']['folder']}", spec["shared"]["folder"])
        mount_new("sysfs", "/sys", INERT)
        mount_new("cgroup2", "/sys/fs/cgroup", INERT)

    def start_systemd() -> None:
        os.write(processes, b"0")
        unshare(NEW_CGROUP)
        socket.sethostname(name)
        ip("link set dev lo up", f"address add {spec['address']}/24 dev eth0", "link set dev eth0 up")
        mount_root(spec, furnish)
        os.chdir("root")
        enter_root()
        for path, text in shown.items():
            if os.path.exists(path):
                own = f"/dev/.{os.path.basename(path)}"
                write(own, text)
                mount(own, path, flags=BIND)
        mount("", "/", flags=RECURSIVE | SHARED)
        if is_trial:
            os._exit(0)
        execute(["/lib/systemd/systemd"], {"container": "recovery-drills"})

    stage(spec)
    for number, folder in enumerate(spec["smallDisks"]):
        bind(folder, f"small{number}")
    if "shared" in spec:
        bind(spec["shared"]["disk"], "shared")
    processes = delegate(spec["cgroup"])
    become_machine_root(NEW_NET, lay_cable)
    unshare(NEW_MOUNT | NEW_PID | NEW_UTS | NEW_IPC)
    run_first_process(start_systemd)


def with_root(files: Files, command: list[str]) -> NoReturn:
    def start() -> None:
        mount_root(files)
        execute(command, dict(os.environ))

    stage(files)
    become_machine_root()
    unshare(NEW_MOUNT | NEW_PID)
    run_first_process(start)


def as_root(folder: str, command: list[str]) -> NoReturn:
    make_for_machine(folder)
    os.chdir(folder)
    become_machine_root()
    execute(command, dict(os.environ))


def main() -> None:
    os.umask(0o022)
    match sys.argv[1:]:
        case ["boot", spec]:
            boot(json.loads(spec))
        case ["try-boot", spec]:
            boot(json.loads(spec), is_trial=True)
        case ["with-root", spec, *command]:
            with_root(json.loads(spec), command)
        case ["as-root", folder, *command]:
            as_root(folder, command)
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    try:
        main()
    except OSError as error:
        sys.exit(str(error))
