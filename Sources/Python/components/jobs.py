"""The cron jobs and timers of a machine.

If the variable JOB names one, its scheduler starts it now. The exit status is NEVER_RUNS if that would not happen by
itself. Without a name, each job is printed as a line of JSON.
"""

import glob
import json
import os
import re
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from dataclasses import asdict, dataclass
from pathlib import Path

import cron

NEVER_RUNS = 78
SYSTEM_TABLE, USERS_TABLES = "/etc/crontab", "/var/spool/cron/crontabs/"
TIME = re.compile(r"\s*(@\w+|[0-9*]\S*(?:\s+\S+){4})\s+")
# Every server has the packages of these priorities, whose jobs only tidy up.
BASE_SYSTEM = ("required", "important", "standard")


@dataclass
class Job:
    name: str
    file: str
    # Its minute and its hour.
    time: str
    command: str
    # The index of its line in a table.
    line: int = 0


def output(*command: str) -> str:
    return subprocess.run(command, capture_output=True, text=True, errors="replace").stdout


def lines_of(table: str) -> list[str]:
    return Path(table).read_bytes().decode(errors="surrogateescape").split("\n")


def program(command: str) -> str:
    """Its first words. An option or a variable may have a password."""
    start = r"(?:(?:cd|test|\[) [^;&]+[;&]+\s*|(?:\S*/)?(?:ba)?sh +|\w+=\S* +)*"
    found = re.match(rf"{start}([\w/.][\w/.@-]*)(?: +([\w/.][\w/.@-]*)(?!\S))?", command)
    return " ".join(os.path.basename(word.rstrip("/")) for word in found.groups() if word) if found else "a script"


def in_table(table: str) -> Iterator[Job]:
    """A job is named as Ansible has named it, or else by its program, so that its name outlasts most edits."""
    lines, seen = lines_of(table), Counter[str]()
    for index, line in enumerate(lines):
        if (time := TIME.match(line)) and time[1] != "@reboot":
            command = line[time.end() :]
            if not table.startswith(USERS_TABLES):
                command = re.sub(r"^\S+\s*", "", command)
            name = lines[index - 1].partition("#Ansible: ")[2].strip() or program(command)
            seen[name] += 1
            name += f" ({seen[name]})" if seen[name] > 1 else ""
            when = "0 *" if time[1] == "@hourly" else "0 0" if "@" in time[1] else " ".join(time[1].split()[:2])
            yield Job(f"{table.replace(USERS_TABLES, 'crontab of ')}: {name}", table, when, command, index)


def starter(folder: str) -> Job | None:
    """The line that runs the scripts of a folder."""
    return next((job for job in in_table(SYSTEM_TABLE) if re.search(rf"run-parts.*{folder}", job.command)), None)


def cron_jobs() -> Iterator[Job]:
    for table in filter(os.path.isfile, [SYSTEM_TABLE, *glob.glob("/etc/cron.d/*"), *glob.glob(f"{USERS_TABLES}*")]):
        yield from (job for job in in_table(table) if not re.search(r"run-parts.*/etc/cron\.\w+ly", job.command))
    for script in glob.glob("/etc/cron.*ly/*"):
        line = starter(os.path.dirname(script))
        yield Job(script, script, line.time if line else "0 0", script)


def units(*names: str) -> list[dict[str, str]]:
    wanted = "Id,LoadState,ActiveState,SubState,UnitFileState,FragmentPath,TimersCalendar,Unit,ConditionResult,MainPID"
    shown = output("systemctl", "show", "--all", f"--property={wanted}", "--", *names)
    return [dict(line.partition("=")[::2] for line in block.splitlines()) for block in shown.split("\n\n")]


def timers() -> Iterator[Job]:
    """Those that run, and the user's own that do not."""
    own = sorted({os.path.basename(file) for file in glob.glob("/etc/systemd/system/*[!@].timer")})
    for timer in {one["Id"]: one for one in units("*.timer", *own) if one}.values():
        if timer["ActiveState"] == "active" or timer["Id"] in own and timer["LoadState"] != "masked":
            at = re.match(r"[^;]* ([^ :]+):([^ :]+):", timer.get("TimersCalendar", ""))
            time = f"{at[2]} {at[1]}" if at else "* *"
            yield Job(timer["Id"], timer["FragmentPath"], time, f"systemctl start --wait {timer['Unit']}")


def of_base_system() -> set[str]:
    packages = map(str.split, output("dpkg-query", "-Wf", "${binary:Package} ${Priority}\n").splitlines())
    lists = (Path(f"/var/lib/dpkg/info/{words[0]}.list") for words in packages if words[-1] in BASE_SYSTEM)
    paths = (path for one in lists if one.exists() for path in one.read_text(errors="replace").splitlines())
    return {path.removeprefix("/usr") for path in paths} - {SYSTEM_TABLE}


def run_timer(name: str) -> None:
    (timer,) = units(name)
    if timer["ActiveState"] != "active":
        state = timer["UnitFileState"] or "not installed"
        raise cron.NeverRuns(f"it is {'stopped' if state == 'enabled' else state}")
    if units(service := timer["Unit"])[0]["SubState"] == "exited":
        raise cron.NeverRuns(f"{service} stays active after its first run; remove its RemainAfterExit")
    if subprocess.run(["systemctl", "start", "--wait", service], capture_output=True).returncode:
        said = output("journalctl", "--lines=1", "--output=cat", f"_SYSTEMD_UNIT={service}").strip()
        raise cron.Failed(f"{service} has failed{said and f': {said}'}")
    if units(service)[0]["ConditionResult"] == "no":
        raise cron.NeverRuns(f"a condition of {service} is not met")


def run_cron_job(job: Job) -> None:
    if not (daemon := int(units("cron.service")[0]["MainPID"])):
        raise cron.NeverRuns("cron is not running")
    if job.name != job.file:
        return cron.start(daemon, job.file, job.line, TIME.sub("", lines_of(job.file)[job.line], count=1))
    folder, script = os.path.split(job.file)
    if not (line := starter(folder)):
        raise cron.NeverRuns(f"no line of {SYSTEM_TABLE} runs {folder}")
    if job.file not in output("run-parts", "--test", folder).splitlines():
        why = cron.BAD_NAME if os.access(job.file, os.X_OK) else "it is not executable"
        raise cron.NeverRuns(f"run-parts ignores it: {why}")
    cron.start(daemon, SYSTEM_TABLE, line.line, f"root cd / && run-parts --regex '^{script}$' {folder}")


def run(name: str) -> None:
    if name.endswith(".timer") and ": " not in name:
        return run_timer(name)
    jobs = {job.name: job for job in cron_jobs()}
    if name not in jobs:
        beside = [f"`{one}`" for one in jobs if one.partition(": ")[0] == name.partition(": ")[0]]
        raise cron.NeverRuns("there is no such job" + (f", but there is {', '.join(beside)}" if beside else ""))
    run_cron_job(jobs[name])


def main(name: str) -> None:
    if not name:
        stock = of_base_system()
        for job in sorted([*timers(), *cron_jobs()], key=lambda job: (job.file, job.line)):
            if job.file.removeprefix("/usr") not in stock:
                print(json.dumps(asdict(job)))
        return
    try:
        run(name)
    except cron.Failed as error:
        print(error, file=sys.stderr)
        sys.exit(NEVER_RUNS if isinstance(error, cron.NeverRuns) else 1)


if __name__ == "__main__":
    main(os.environ.pop("JOB", ""))
