"""Reads what a machine runs: units and timers, cron jobs, listening ports and containers."""

import contextlib
import glob
import os
import re
from collections import defaultdict

import files
import plain_values
import tls
from place import Place
from processes import Process
from rows import checksums, digest

# Units that come and go with logins, consoles and boots.
PASSING = re.compile(r"user@|user-runtime-dir@|systemd-(?!networkd\.|resolved\.)|.*getty|modprobe@|ssh(d)?@")
# From here on the kernel chooses ports at random.
FIRST_RANDOM_PORT = 32768
# Debian gives the users of programs lower numbers than this.
FIRST_PERSON = 1000


def belongings(processes: list[Process], configured: str) -> dict[str, str]:
    """What shows which files are a unit's: its own users, and the folders of the files that it is writing.

    A unit such as ssh or cron also has the processes of people, whose files are not its own.
    """
    users, folders = {configured}, set()
    for process in processes:
        with contextlib.suppress(OSError):
            number = int(process.read("status").partition("\nUid:")[2].split()[1])
            if (name := files.user(number) or "") == configured or number < FIRST_PERSON:
                users.add(name)
                folders |= {os.path.dirname(process.descriptors[one]) for one in process.written_descriptors()}
    return {"users": "\n".join(sorted(users - {"", "root"})), "writes in": "\n".join(sorted(folders))}


def has_ended_by_itself(unit: dict[str, str]) -> bool:
    """Whether its program has exited with 0 unasked. A unit that is stopped stops being active before that exit."""
    has_succeeded = unit["ActiveState"] == "inactive" and (unit.get("ExecMainCode"), unit.get("ExecMainStatus")) == (
        str(os.CLD_EXITED),
        "0",
    )
    return has_succeeded and int(unit["ExecMainExitTimestampMonotonic"]) <= int(unit["ActiveExitTimestampMonotonic"])


def read_units(place: Place) -> None:
    # A container has its host's boot id, but a first process of its own.
    with open("/proc/sys/kernel/random/boot_id") as boot:
        about = {"boot": boot.read().strip() + Process(1).read("stat").split()[21]}
    # As a unit's `pid` does, this shows that something was started again: each start of a pod's container has a log.
    about["pid"] = digest(ascii(sorted(glob.glob("/var/log/pods/*/*/*.log"))).encode())
    place.add("machine", place.name, ["runs"], about=about)
    # Describing every unit would take systemd most of a second.
    running = place.ask("systemctl", "list-units", "--plain", "--no-legend", "--state=running,waiting")
    names = {line.split()[0] for line in running.splitlines()}
    for folder in "/etc/systemd/system", "/run/systemd/generator.late":
        names |= {os.path.basename(link) for link in glob.glob(f"{folder}/*.wants/*")}
    asked = sorted(
        name for name in names if re.search(r"[^@]\.(service|timer|socket)$", name) and not PASSING.match(name)
    )
    wanted = "--property=Id,ActiveState,UnitFileState,Type,TriggeredBy,MainPID,FragmentPath,SourcePath,InvocationID,Job"
    processes = defaultdict(list)
    for pid, process in place.processes.items() if place.is_first else ():
        processes[unit_of(pid)].append(process)
    wanted += ",SubState,User,ExecMainCode,ExecMainStatus,ExecMainExitTimestampMonotonic,ActiveExitTimestampMonotonic"
    shown = place.ask("systemctl", "show", "--all", wanted, "--", "multi-user.target", *asked)
    for block in shown.split("\n\n"):
        unit = dict(line.partition("=")[::2] for line in block.splitlines())
        if unit["Id"] == "multi-user.target":
            if unit["Job"]:
                place.survey["starting"].append(f"{place.name} has not finished its boot")
            continue
        script = unit["SourcePath"].partition("/etc/init.d/")[2]
        is_enabled = unit["UnitFileState"] == "enabled" or bool(script and glob.glob(f"/etc/rc[2-5].d/S??{script}"))
        is_on_demand = bool(unit["TriggeredBy"]) or unit.get("Type") == "dbus"
        # The unit of a script stays active when its last process is gone.
        runs = unit["ActiveState"] in ("active", "reloading") and not (script and unit["SubState"] == "exited")
        if is_enabled or (runs and not is_on_demand and unit["UnitFileState"] != "transient"):
            states = ["runs" if runs else None, "starts at boot" if is_enabled else None]
            about = {"file": unit["FragmentPath"], "pid": unit.get("MainPID", "0"), "start": unit["InvocationID"]}
            about |= belongings(processes[unit["Id"]], unit.get("User", ""))
            if unit["SubState"] == "running" and about["pid"] == "0":
                about["main process"] = "unknown"
            if has_ended_by_itself(unit):
                about["ended"] = "by itself"
            place.add("timer" if unit["Id"].endswith(".timer") else "unit", unit["Id"], states, about=about)


def read_cron(place: Place) -> None:
    """A job is compared by its checksum, since its command may contain a password."""
    for path in glob.glob("/etc/crontab") + glob.glob("/etc/cron.d/*") + glob.glob("/var/spool/cron/crontabs/*"):
        with open(path, "rb") as file:
            jobs = [b" ".join(line.split()) for line in file if re.match(rb"\s*[0-9*@]", line)]
        if jobs:
            item = place.add("crontab", path, **checksums(place, len(jobs), jobs))
            if place.is_for_change:
                plain_values.add(item, plain_values.of_jobs(jobs, has_users=path.startswith("/etc/")))
    for path in glob.glob("/etc/cron.*ly/*"):
        if os.access(path, os.X_OK):
            place.add("cron job", path, ["runs"])


def unit_of(pid: int) -> str:
    with contextlib.suppress(OSError):
        return "".join(
            re.findall(r"/system\.slice/(?:\S+\.slice/)*([^/\n]+\.service)", Process(pid).read("cgroup"))[:1]
        )
    return ""


def read_ports(place: Place) -> None:
    ports: dict[int, dict[str, str]] = {}
    hosts: dict[int, str] = {}
    for line in place.ask("ss", "--no-header", "--listening", "--tcp", "--numeric", "--processes").splitlines():
        address, _, port = line.split()[3].rpartition(":")
        is_local = address.startswith(("127.", "[::1]"))
        if int(port) < FIRST_RANDOM_PORT and not (is_local and int(port) in ports):
            process = re.search(r'"(.*?)",pid=(\d+)', line)
            ports[int(port)] = {"reach": "local" if is_local else "network", "program": process[1] if process else ""}
            ports[int(port)]["unit"] = unit_of(int(process[2])) if process else ""
            host = address.partition("%")[0].strip("[]")
            hosts.setdefault(int(port), {"*": "127.0.0.1", "0.0.0.0": "127.0.0.1", "::": "::1"}.get(host, host))
    asked = []
    for number, about in ports.items():
        states = ["listens", "takes remote connections" if about["reach"] == "network" else None]
        item = place.add("port", str(number), states, about=about)
        # A connection would start a service that waits behind systemd's socket, and sshd counts bad ones.
        if about["program"] not in ("systemd", "sshd", ""):
            asked.append((item, hosts[number]))
    tls.read(place, asked)


def read_containers(place: Place) -> None:
    for one in place.containers:
        settings = one["HostConfig"]
        if one["State"]["Running"] and not settings.get("AutoRemove"):
            mounts = [f"mounts {mount['Destination']}" for mount in one["Mounts"]]
            facts = {"restart policy": settings["RestartPolicy"]["Name"] or "no"}
            about = {"image": one["Config"]["Image"], "pid": str(one["State"]["Pid"])}
            about["mounts"] = "\n".join(mount["Source"] for mount in one["Mounts"] if mount["RW"])
            about["project"] = (one["Config"].get("Labels") or {}).get("com.docker.compose.project", one["Name"])
            place.add(
                "container", one["Name"], ["runs", *mounts], facts=facts, about=about, isPeripheral=one["isPeripheral"]
            )
