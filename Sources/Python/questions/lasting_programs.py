"""Names the programs that keep running in each container. For `drillctl watch`, this is a step of its own."""

import contextlib
import itertools
import os
import re
import time
from collections import defaultdict

import daemons
from asking import Asking
from daemons import Service
from place import KUBERNETES, POD_UID
from processes import Process

# Internals/changes.md states these. A program that has begun in a healthy lab may have been started again.
LASTING_SECONDS, SECONDS_AFTER_RESTART = 5, 25
# The kernel's flag of a process that is only a copy of its parent, such as a worker of a web server.
FORKED_WITHOUT_EXEC = 0x40
PLAIN_WORD = re.compile(r"[A-Za-z_][A-Za-z_.-]{0,23}")


def fields_of(process: Process) -> list[str]:
    """Those of /proc/PID/stat, from the third on."""
    return process.read("stat").rpartition(") ")[2].split()


def age_of(process: Process) -> float:
    """Its seconds since it began; 0 if it has ended."""
    with contextlib.suppress(OSError):
        if (fields := fields_of(process))[0] != "Z":
            return time.clock_gettime(time.CLOCK_BOOTTIME) - int(fields[19]) / os.sysconf("SC_CLK_TCK")
    return 0


def command_of(process: Process) -> str:
    """Its first words, without folders and versions. The value of an option could be a password, and is left out."""
    program, *words = process.read("cmdline").replace("\0", " ").split() or [process.program]
    arguments = list(itertools.takewhile(lambda word: word[0] != "-", [word for word in words if word != "-m"]))
    # An interpreter's options come before its script.
    files = [
        word for word in words if os.path.isfile(f"/proc/{process.pid}/{'root' if word[0] == '/' else 'cwd'}/{word}")
    ]
    names = (os.path.basename(word).rstrip("0123456789.:") for word in [program, *(arguments or files[:1])])
    return " ".join(list(itertools.takewhile(PLAIN_WORD.fullmatch, names))[:3]) or process.program


def of_newest_pod(service: Service) -> list[Process]:
    """A pod of the release before may still be ending."""
    pods: dict[str, list[Process]] = defaultdict(list)
    for process in filter(age_of, service.processes):
        with contextlib.suppress(OSError):
            pods["".join(POD_UID.findall(process.read("mountinfo"))[:1])].append(process)
    return min(pods.values(), key=lambda processes: max(map(age_of, processes)), default=[])


def programs_of(service: Service) -> dict[Process, str]:
    """Two programs with the same first words get a number, unless they differ only in digits, as in a pool."""
    found = {}
    lines: dict[str, dict[str, int]] = defaultdict(dict)
    for process in sorted(of_newest_pod(service), key=lambda process: process.pid):
        with contextlib.suppress(OSError):
            if not int(fields_of(process)[6]) & FORKED_WITHOUT_EXEC and process.program != "sleep":
                alike = lines[command := command_of(process)]
                number = alike.setdefault(re.sub(r"\d+", "", process.read("cmdline")), len(alike) + 1)
                found[process] = command if number == 1 else f"{command} ({number})"
    return found


def report(asking: Asking, service: Service, programs: dict[Process, str]) -> None:
    healthy_for = asking.request.get("secondsHealthy", 0)
    by_id = {process.pid: process for process in service.processes}

    def ancestors(process: Process) -> list[Process]:
        return [parent, *ancestors(parent)] if (parent := by_id.get(process.parent)) else []

    def lasts(process: Process) -> bool:
        if not ancestors(process):
            return True
        age = age_of(process)
        is_restarted = age < min(healthy_for, age_of(ancestors(process)[-1])) - LASTING_SECONDS
        return age >= (SECONDS_AFTER_RESTART if is_restarted else LASTING_SECONDS)

    lasting = list(filter(lasts, programs))
    parents = {parent for process in lasting for parent in ancestors(process)}
    for process in lasting:
        with contextlib.suppress(OSError):
            is_starter = process in parents and not process.addresses()
            part = "starter" if is_starter else "beside" if ancestors(process) else "first"
            place = KUBERNETES if service.kind == "pod" else asking.place
            name, about = (
                f"program {programs[process]} in {service.label}",
                {"command": programs[process], "part": part},
            )
            asking.answer("program", place, name, "works", service=service.label, program=about)


def ask(asking: Asking) -> None:
    found = {service: programs_of(service) for service in daemons.running() if service.kind != "unit"}
    known = {process.pid for service in found for process in service.processes}
    started = [process for programs in found.values() for process in programs if process.parent in known]
    while any(0 < age_of(process) < LASTING_SECONDS for process in started):
        time.sleep(0.1)
    for service, programs in found.items():
        report(asking, service, programs)
