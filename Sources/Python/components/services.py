"""services.py PLACE TIMEOUT (states SECONDS | deaths SECONDS | errors SECONDS | logs): prints JSON about services.

It runs on each machine and on the operator's side. `states` has what has happened to them in the last SECONDS (see
Service in Service.swift). `deaths` may leave out those that have not died. `errors` has the own output of those
that are broken. `logs` has what an operator would look at after a failure. A container's environment is never printed,
since it holds secrets.
"""

import contextlib
import glob
import json
import os
import re
import shutil
import subprocess
import sys
import time
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path
from typing import Any

Json = dict[str, Any]
Unit = dict[str, str]

# systemd's messages "Starting", "Started", "Main process exited" and "Failed with result".
STARTS = ("7d4958e842da4a758f6c1cdc7b36dcc5", "39f53479d3a045ac8e11786248231fbf")
EXITED = "98e322203f7a4ed290d09fe03c09fe15"
FAILED = "d9b373ed55a64feb8242e02dbe79a49c"
# Units that come and go with logins, with questions over the bus, and with the watching of jobs.
TRANSIENT = re.compile(
    r"user@|user-runtime-dir@|systemd-(?!networkd\.|resolved\.)|packagekit\.|polkit\.|.*getty|drill-reads\."
)
# What a boot starts. The second folder has the scripts of init.d.
WANTED = ("/etc/systemd/system/*.wants/*", "/run/systemd/generator.late/*.wants/*")
PROPERTIES = (
    "Id,ActiveState,SubState,Result,Job,Type,RemainAfterExit,UnitFileState,SourcePath,TriggeredBy,ExecMainCode,"
    "ConditionResult,MemoryMax,MemoryHigh,MemoryLimit"
)
MOMENTS = ("InactiveExit", "ActiveEnter", "ActiveExit", "ExecMainStart", "ExecMainExit", "StateChange", "Condition")
# systemd does not know whether a script of init.d has started a daemon, or has only done some work.
STARTS_DAEMON = re.compile(r"(?m)^[^#\n]*(start[-_]stop[-_]daemon|start_daemon|\bDAEMON=(?!none)|[^&>]& *(;;.*)?$)")
NO_OUTPUT = "its program has ended, and has logged nothing"
MOST_LOGS = 12
LINES = "80"


class Place:
    """A machine or the operator's side, and the time that is left to ask it."""

    def __init__(self, name: str, seconds: float) -> None:
        self.name = name
        self.deadline = time.monotonic() + seconds
        self.has_systemd = os.path.isdir("/run/systemd/system")
        engines = {"docker": "/run/docker.sock", "podman": "/run/libpod"}
        self.engines = [name for name, path in engines.items() if os.path.exists(path) and shutil.which(name)]
        self.kubectl = self.find_kubectl()
        #: The error of each engine that could not list its containers.
        self.silent_engines: dict[str, str] = {}

    @staticmethod
    def find_kubectl() -> list[str]:
        own = os.environ.get("KUBECONFIG", "~/.kube/config").split(":")[0]
        for config in map(os.path.expanduser, (own, "/etc/rancher/k3s/k3s.yaml", "/etc/kubernetes/admin.conf")):
            for program in (["kubectl"], ["k3s", "kubectl"]):
                if os.path.exists(config) and shutil.which(program[0]):
                    return [*program, f"--kubeconfig={config}"]
        return []

    def run(self, *command: str, errors: bool = False) -> subprocess.CompletedProcess[str]:
        """No command gets more than half of the time that is left."""
        return subprocess.run(
            command,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT if errors else subprocess.PIPE,
            text=True,
            errors="replace",
            timeout=max(0.1, (self.deadline - time.monotonic()) / 2),
        )

    def ask(self, *command: str, errors: bool = False) -> str:
        return self.run(*command, errors=errors).stdout

    def log(self, *command: str) -> str:
        try:
            return self.ask(*command, errors=True)[-100_000:]
        except subprocess.TimeoutExpired:
            return f"{command[0]} gave no answer in time"

    def units(self) -> list[Unit]:
        """The services that are active or have failed, and those that a boot starts."""
        if not self.has_systemd:
            return []
        wanted = ",".join([PROPERTIES, *(f"{name}TimestampMonotonic" for name in MOMENTS)])
        return self.show(wanted, "*.service", *(name for name in started_at_boot() if name.endswith(".service")))

    def show(self, properties: str, *names: str) -> list[Unit]:
        blocks = self.ask("systemctl", "show", f"--property={properties}", "--", *names).split("\n\n")
        units = (dict(line.split("=", 1) for line in block.splitlines()) for block in blocks if block)
        return list({unit["Id"]: unit for unit in units if "Id" in unit}.values())

    def refusals(self) -> dict[str, str]:
        """What systemd says against each unit of any type that the next boot could not start.

        A unit that runs keeps its old settings until systemd reads its files again, so those are checked too.
        """
        found = {}
        for unit in self.show("Id,LoadState,ActiveState,NeedDaemonReload", *started_at_boot()):
            is_outdated = unit["ActiveState"] == "active" and unit["NeedDaemonReload"] == "yes"
            if (is_outdated and unit["LoadState"] == "loaded") or unit["LoadState"] in ("bad-setting", "error"):
                answer = self.run("systemd-analyze", "verify", "--man=no", "--", unit["Id"], errors=True)
                if answer.returncode:
                    found[unit["Id"]] = "; ".join(answer.stdout.splitlines()[-3:])
        return found

    def open_sockets(self) -> set[str]:
        listed = self.ask("systemctl", "list-units", "--type=socket", "--state=active", "--plain", "--no-legend")
        return {line.split()[0] for line in listed.splitlines() if line}

    def servers(self) -> set[str]:
        """The units that listen on a port of TCP or UDP."""
        names = set()
        for pid in set(re.findall(r"pid=(\d+)", self.ask("ss", "-Hlntup") if shutil.which("ss") else "")):
            with contextlib.suppress(OSError):
                names |= set(re.findall(r"[^/\n]+\.service", Path(f"/proc/{pid}/cgroup").read_text()))
        return names

    def is_retired(self, engine: str) -> bool:
        """Whether Docker is stopped and disabled. The file of its socket then stays until the next boot."""
        if engine != "docker" or not self.has_systemd:
            return False
        lines = self.ask("systemctl", "show", "--property=ActiveState,UnitFileState", "docker.service", "docker.socket")
        states = {line.partition("=")[2] for line in lines.split()}
        return bool(states) and states <= {"inactive", "disabled", "masked"}

    def containers(self) -> list[Json]:
        found = []
        for engine in self.engines:
            listed = self.run(engine, "ps", "--all", "--quiet")
            if listed.returncode and not self.is_retired(engine):
                self.silent_engines[engine] = " ".join(listed.stderr.split()) or f"exit {listed.returncode}"
            elif ids := listed.stdout.split():
                found += [one | {"engine": engine} for one in json.loads(self.ask(engine, "inspect", *ids) or "[]")]
        return [one for one in found if not one["Name"].startswith("/k8s_")]

    def pods(self) -> list[Json]:
        listed = self.ask(*self.kubectl, "get", "--raw=/api/v1/pods") if self.kubectl else ""
        return list(json.loads(listed)["items"]) if listed else []


def started_at_boot() -> list[str]:
    links = {os.path.basename(link) for pattern in WANTED for link in glob.glob(pattern)}
    return sorted(name for name in links if "@." not in name)


def moment(stamp: str | None) -> float:
    """An RFC 3339 time, to the second; 0 for none."""
    if not stamp or stamp < "1970":
        return 0
    return datetime.fromisoformat(stamp[:19] + ("+00:00" if stamp.endswith("Z") else stamp[-6:])).timestamp()


def service(name: str, uptime: float | None, is_restarting: bool, death: Json | None, limit: str | None) -> Json:
    state = {"uptime": uptime, "isRestarting": is_restarting, "death": death, "memoryLimit": limit}
    return {"name": name, "workload": name, **state}


def seconds(unit: Unit, name: str) -> float:
    """One of a unit's MOMENTS on the monotonic clock; 0 if it has not come yet."""
    return int(unit.get(f"{name}TimestampMonotonic") or 0) / 1e6


def script_of(unit: Unit) -> str | None:
    """The script of init.d from which systemd has made a unit."""
    return path if (path := unit.get("SourcePath", "")).startswith("/etc/init.d/") else None


def is_enabled(unit: Unit) -> bool:
    if script := script_of(unit):
        return bool(glob.glob(f"/etc/rc[2-5].d/S??{os.path.basename(script)}"))
    return unit.get("UnitFileState") == "enabled"


def is_job(unit: Unit) -> bool:
    """Whether it is started for one task, by a timer, a file, a connection, a login or a command."""
    triggers = {name.rpartition(".")[2] for name in unit.get("TriggeredBy", "").split()}
    is_oneshot = unit.get("Type") == "oneshot"
    if TRANSIENT.match(unit["Id"]) or unit.get("UnitFileState") == "transient":
        return True
    if triggers & {"timer", "path"}:
        return is_oneshot or not is_enabled(unit)
    if "socket" in triggers and "@" in unit["Id"]:
        return not is_enabled(unit)
    return is_oneshot and unit.get("RemainAfterExit") != "yes" and not is_enabled(unit)


def starts_daemon(script: str) -> bool:
    with contextlib.suppress(OSError):
        return bool(STARTS_DAEMON.search(Path(script).read_text(errors="replace")))
    return False


def unit_state(unit: Unit, open_sockets: set[str]) -> str:
    """A case of ServiceStatus.State."""
    if (script := script_of(unit)) and unit["SubState"] == "exited":
        # Such a unit stays active when its last process is gone.
        return "died" if starts_daemon(script) else "ended"
    if unit["ActiveState"] in ("active", "reloading"):
        return "runs"
    if unit["ActiveState"] in ("activating", "deactivating") or unit.get("Job"):
        return "starting"
    began, became_active, left = (seconds(unit, name) for name in ("InactiveExit", "ActiveEnter", "ActiveExit"))
    # A unit that is stopped stops being active before its program exits, with whichever status.
    was_stopped = began <= became_active <= left < seconds(unit, "ExecMainExit")
    if unit["ActiveState"] == "failed":
        return "stopped" if was_stopped else "died"
    triggers = unit.get("TriggeredBy", "").split()
    if any(one in open_sockets or not one.endswith(".socket") for one in triggers) or unit.get("Type") == "dbus":
        return "idle"
    if unit.get("Result") == "exec-condition" or (unit.get("ConditionResult") == "no" and seconds(unit, "Condition")):
        return "skipped"
    if not began:
        return "idle" if unit.get("Type") == "oneshot" else "unstarted"
    has_exited = unit.get("ExecMainCode") == str(os.CLD_EXITED) and unit.get("RemainAfterExit") != "yes"
    return "ended" if has_exited and not was_stopped else "stopped"


def container_state(one: Json) -> str:
    """A case of ServiceStatus.State."""
    state = one["State"]
    if state["Running"] or state["Restarting"]:
        return "starting" if state["Restarting"] else "runs"
    if not moment(state["StartedAt"]):
        return "died" if state["ExitCode"] else "unstarted"
    if was_stopped(one):
        return "stopped"
    return "died" if state["ExitCode"] else "ended"


def was_stopped(container: Json) -> bool:
    """Whether somebody has stopped a container. Docker knows that, but `docker inspect` does not show it."""
    state = container["State"]
    with contextlib.suppress(OSError, KeyError, ValueError):
        settings = Path(container["HostnamePath"]).with_name("config.v2.json")
        return bool(json.loads(settings.read_text())["HasBeenManuallyStopped"]) and not state.get("Error")
    return bool(state.get("StoppedByUser")) or (state["ExitCode"] in (137, 143) and not state["OOMKilled"])


def unit_states(place: Place, since: float, only_deaths: bool) -> Iterator[Json]:
    if not place.has_systemd:
        return
    started: dict[str, float] = {}
    exits: dict[str, str] = {}
    deaths: dict[str, Json] = {}
    messages = [f"MESSAGE_ID={message}" for message in (*STARTS, EXITED, FAILED)]
    for line in place.ask("journalctl", "--output=json", f"--since=@{since:.3f}", *messages).splitlines():
        entry = json.loads(line)
        name, stamp = entry.get("UNIT"), entry["__REALTIME_TIMESTAMP"]
        if entry["MESSAGE_ID"] in STARTS:
            started[name] = int(stamp) / 1e6
        elif entry["MESSAGE_ID"] == EXITED:
            exits[name] = f"{'exit' if entry.get('EXIT_CODE') == 'exited' else 'signal'} {entry.get('EXIT_STATUS')}"
        else:
            deaths[name] = {
                "id": stamp,
                "how": exits.pop(name, entry.get("UNIT_RESULT", "failed")),
                "lived": int(stamp) / 1e6 - started.get(name, since),
                "count": deaths.get(name, {}).get("count", 0) + 1,
            }
    if only_deaths and not deaths:
        return
    servers, now = set() if only_deaths else place.servers(), time.monotonic()
    began, sockets = now - (time.time() - since), place.open_sockets()
    refusals = {} if only_deaths else place.refusals()
    for unit in place.units():
        if TRANSIENT.match(unit["Id"]) and unit["Id"] not in deaths:
            continue
        state, start, end = unit_state(unit, sockets), seconds(unit, "InactiveExit"), seconds(unit, "StateChange")
        death = deaths.get(unit["Id"])
        if state == "died" and unit["SubState"] == "exited" and end >= began:
            death = {"id": str(end), "how": "no process is left", "lived": end - start, "count": 1}
        uptime = now - (seconds(unit, "ExecMainStart") or seconds(unit, "ActiveEnter"))
        limits = [int(unit[key]) for key in unit if key.startswith("Memory") and unit[key].isdigit()]
        found = service(
            f"unit {unit['Id']} on {place.name}",
            uptime if unit["SubState"] in ("running", "reload") else None,
            unit["SubState"].startswith(("auto-restart", "start")),
            death,
            str(min(limits)) if limits else None,
        )
        status = {
            "label": f"{place.name}: unit {unit['Id']}",
            "state": state,
            "isEnabled": is_enabled(unit),
            "isServer": unit["Id"] in servers,
            "wasStarted": start > 0 and start >= began,
        }
        if state == "unstarted" and status["isEnabled"]:
            said = place.ask("journalctl", "--boot", "--lines=1", "--output=cat", f"UNIT={unit['Id']}")
            status["error"] = said.strip() or None
        yield found | {"status": None if is_job(unit) or unit["Id"] in refusals else status}
    for name, error in refusals.items():
        status = {"label": f"{place.name}: unit {name}", "state": "refused", "error": error, "isEnabled": True}
        status |= dict.fromkeys(["isServer", "wasStarted"], False)
        yield service(f"the file of {name} on {place.name}", None, False, None, None) | {"status": status}


def container_states(place: Place, since: float) -> Iterator[Json]:
    for one in place.containers():
        name, state, settings = one["Name"].lstrip("/"), one["State"], one["HostConfig"]
        ended, is_up = moment(state["FinishedAt"]), state["Running"] and not state["Restarting"]
        status = {
            "label": f"{place.name}: container {name}",
            "state": container_state(one),
            # No other policy starts a container again that was stopped.
            "isEnabled": settings["RestartPolicy"]["Name"] == "always",
            "isServer": bool(settings.get("PortBindings")),
            "wasStarted": moment(state["StartedAt"]) >= int(since),
        }
        # Docker counts only the restarts that it has made by itself, and forgets when the run before began.
        has_died = ended >= int(since) and (one["RestartCount"] > 0 or not is_up) and status["state"] != "ended"
        how = f"exit {state['ExitCode']}" if not is_up else "ended"
        death = {"id": state["FinishedAt"], "how": how, "lived": max(0, ended - since), "count": one["RestartCount"]}
        found = service(
            f"container {name} on {place.name}",
            time.time() - moment(state["StartedAt"]) if is_up else None,
            state["Restarting"],
            death if has_died else None,
            str(settings["Memory"]) if settings.get("Memory") else None,
        )
        is_one_off = (one["Config"].get("Labels") or {}).get("com.docker.compose.oneoff") == "True"
        yield found | {"status": None if is_one_off or settings.get("AutoRemove") else status}
    for engine, error in place.silent_engines.items():
        status = {"label": f"{place.name}: {engine}", "state": "died", "error": f"`{engine} ps` fails: {error}"}
        status |= dict.fromkeys(["isEnabled", "isServer", "wasStarted"], False)
        yield service(f"{engine} on {place.name}", None, False, None, None) | {"status": status}


def pod_states(place: Place, since: float) -> Iterator[Json]:
    for pod in place.pods():
        meta = pod["metadata"]
        if pod["spec"].get("restartPolicy") != "Always" or meta.get("deletionTimestamp"):
            continue
        limits = {one["name"]: one.get("resources", {}).get("limits", {}) for one in pod["spec"]["containers"]}
        for status in pod["status"].get("containerStatuses", []):
            running = status["state"].get("running")
            end = status["state"].get("terminated") or status.get("lastState", {}).get("terminated") or {}
            ended = moment(end.get("finishedAt"))
            # Kubernetes says Unknown of a container that ended with its machine.
            has_died = ended >= int(since) and "Unknown" not in end.get("reason", "")
            death = {
                "id": end.get("finishedAt"),
                "how": f"exit {end.get('exitCode')}",
                "lived": max(0, ended - max(since, moment(end.get("startedAt")))),
                "count": status["restartCount"] + (0 if running else 1),
            }
            state = service(
                f"container {status['name']} of pod {meta['namespace']}/{meta['name']}",
                time.time() - moment(running.get("startedAt")) if running else None,
                not running,
                death if has_died else None,
                limits.get(status["name"], {}).get("memory"),
            )
            yield state | {"workload": f"container {status['name']} in namespace {meta['namespace']}"}


def machine_logs(place: Place) -> Iterator[tuple[str, str]]:
    for unit in [one for one in place.units() if one["SubState"] in ("failed", "auto-restart")][:MOST_LOGS]:
        yield f"Failed unit {unit['Id']}", place.log("journalctl", "--no-pager", "-n", LINES, "--unit", unit["Id"])
    for one in sorted(place.containers(), key=lambda one: one["State"]["Status"] == "running")[:MOST_LOGS]:
        title = f"Container {one['Name'].lstrip('/')} ({one['State']['Status']})"
        yield title, place.log(one["engine"], "logs", "--tail", LINES, one["Id"])


def suspect_containers(place: Place) -> list[tuple[Json, Json, bool]]:
    """The containers of pods that are not ready or have died: the pod's metadata, their status, and if they died."""
    suspects = []
    for pod in place.pods():
        statuses = pod["status"].get("initContainerStatuses", []) + pod["status"].get("containerStatuses", [])
        for status in statuses if pod["status"].get("phase") != "Succeeded" else []:
            end = status.get("lastState", {}).get("terminated")
            has_died = end is not None and "Unknown" not in end.get("reason", "")
            if has_died or not status.get("ready"):
                suspects.append((pod["metadata"], status, has_died))
    suspects.sort(key=lambda one: (one[1].get("ready", False), -one[1]["restartCount"]))
    return suspects[:MOST_LOGS]


def pod_logs(place: Place) -> Iterator[tuple[str, str]]:
    suspects = suspect_containers(place)
    if place.kubectl:
        yield "Pods", place.log(*place.kubectl, "get", "pods", "--all-namespaces", "--output=wide")
        warnings = ["--all-namespaces", "--field-selector=type=Warning", "--sort-by=.lastTimestamp"]
        yield "Warning events", place.log(*place.kubectl, "get", "events", *warnings)
    for meta, status, has_died in suspects:
        title = f"Container {status['name']} of pod {meta['namespace']}/{meta['name']}"
        command = [*place.kubectl, "logs", "-n", meta["namespace"], meta["name"], "-c", status["name"], "--tail", LINES]
        yield title, place.log(*command)
        if has_died:
            yield f"{title}, before its last restart", place.log(*command, "--previous")


def logs(place: Place) -> Iterator[Json]:
    for source, title in ((machine_logs, "Units and containers"), (pod_logs, "Pods")):
        try:
            for of, text in source(place):
                yield {"machine": place.name, "of": of, "text": text}
        except subprocess.TimeoutExpired as error:
            yield {"machine": place.name, "of": title, "text": f"{error.cmd[0]} gave no answer in time"}


def own_output(place: Place, unit: str, since: float) -> str:
    """What a unit's programs have printed. If they were silent, what systemd has said of it."""
    lines = place.ask("journalctl", "--output=json", "--all", "-n", LINES, f"--since=@{since:.3f}", "--unit", unit)
    entries = [one for one in map(json.loads, lines.splitlines()) if isinstance(one.get("MESSAGE"), str)]
    own = [one for one in entries if one.get("_PID") != "1"]
    # systemd notices no failure of a script of init.d, and then says only that it has started it.
    has_failed = any(one.get("MESSAGE_ID") == FAILED for one in entries)
    return "\n".join(one["MESSAGE"] for one in own or (entries if has_failed else [])) or NO_OUTPUT


def is_too_young(status: Json) -> bool:
    """Whether a container has been started again, and has not yet run for as long as it did before it died."""
    running, end = status["state"].get("running"), status["lastState"]["terminated"]
    last_life = moment(end.get("finishedAt")) - moment(end.get("startedAt"))
    return running is not None and time.time() - moment(running.get("startedAt")) < last_life + 5


def errors(place: Place, since: float) -> Iterator[Json]:
    """The services that have died and are not well again, and the pods that are not ready, each with its output."""
    engines = {one["Name"].lstrip("/"): one["engine"] for one in place.containers()}
    for state in [*unit_states(place, since, only_deaths=False), *container_states(place, since)]:
        if state["death"] and (state["uptime"] is None or state["death"]["count"] > 1):
            kind, name = state["name"].split()[:2]
            if kind == "unit":
                output = own_output(place, name, since)
            else:
                output = place.log(engines.get(name, "docker"), "logs", "--tail", LINES, name)
            yield {"name": state["name"], "shortName": name, "hasDied": True, "output": output}
    for meta, status, has_died in suspect_containers(place):
        if not status.get("ready"):
            command = [*place.kubectl, "logs", "-n", meta["namespace"], meta["name"], "-c", status["name"]]
            if has_died and is_too_young(status):
                command.append("--previous")
            waiting = status["state"].get("waiting", {})
            output = place.ask(*command, "--tail", LINES) or waiting.get("message") or waiting.get("reason", "")
            name = f"container {status['name']} of pod {meta['namespace']}/{meta['name']}"
            is_down = has_died and "running" not in status["state"]
            yield {"name": name, "shortName": status["name"], "hasDied": is_down, "output": output}


def main(name: str, timeout: str, verb: str, period: str = "0") -> None:
    place, since = Place(name, float(timeout)), time.time() - float(period)
    states = (unit_states(place, since, verb == "deaths"), container_states(place, since), pod_states(place, since))
    sources = {"logs": [logs(place)], "errors": [errors(place, since)]}.get(verb, list(states))
    print(json.dumps([one for found in sources for one in found]))


if __name__ == "__main__":
    main(*sys.argv[1:])
