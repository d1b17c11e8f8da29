"""services.py PLACE TIMEOUT (states SECONDS | deaths SECONDS | errors SECONDS | logs): prints JSON about services.

It runs on each machine and on the operator's side. `states` has what has happened to them in the last SECONDS (see
Service in ProbedSystem.swift). `deaths` may leave out those that have not died. `errors` has the own output of those
that are broken. `logs` has what an operator would look at after a failure. A container's environment is never printed,
since it holds secrets.
"""

import json
import os
import shutil
import subprocess
import sys
import time
from collections.abc import Iterator
from datetime import datetime
from typing import Any

Json = dict[str, Any]

# systemd's messages "Starting", "Started", "Main process exited" and "Failed with result".
STARTS = ("7d4958e842da4a758f6c1cdc7b36dcc5", "39f53479d3a045ac8e11786248231fbf")
EXITED = "98e322203f7a4ed290d09fe03c09fe15"
FAILED = "d9b373ed55a64feb8242e02dbe79a49c"
# Units that come and go with logins and with questions over the bus.
TRANSIENT = ("user@", "systemd-", "packagekit.", "polkit.")
MOST_LOGS = 12
LINES = "80"


class Place:
    """A machine or the operator's side, and the time that is left to ask it."""

    def __init__(self, name: str, seconds: float) -> None:
        self.name = name
        self.deadline = time.monotonic() + seconds
        self.has_systemd = os.path.isdir("/run/systemd/system")
        self.has_docker = os.path.exists("/run/docker.sock") and shutil.which("docker") is not None
        self.kubectl = self.find_kubectl()

    @staticmethod
    def find_kubectl() -> list[str]:
        own = os.environ.get("KUBECONFIG", "~/.kube/config").split(":")[0]
        for config in map(os.path.expanduser, (own, "/etc/rancher/k3s/k3s.yaml", "/etc/kubernetes/admin.conf")):
            for program in (["kubectl"], ["k3s", "kubectl"]):
                if os.path.exists(config) and shutil.which(program[0]):
                    return [*program, f"--kubeconfig={config}"]
        return []

    def ask(self, *command: str, errors: bool = False) -> str:
        """What a command prints. No command gets more than half of the time that is left."""
        return subprocess.run(
            command,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT if errors else subprocess.DEVNULL,
            text=True,
            errors="replace",
            timeout=max(0.1, (self.deadline - time.monotonic()) / 2),
        ).stdout

    def log(self, *command: str) -> str:
        try:
            return self.ask(*command, errors=True)[-100_000:]
        except subprocess.TimeoutExpired:
            return f"{command[0]} gave no answer in time"

    def units(self) -> list[dict[str, str]]:
        if not self.has_systemd:
            return []
        wanted = "--property=Id,SubState,ExecMainStartTimestampMonotonic,MemoryMax,MemoryHigh,MemoryLimit"
        blocks = self.ask("systemctl", "show", wanted, "*.service").split("\n\n")
        return [dict(line.split("=", 1) for line in block.splitlines()) for block in blocks if block]

    def containers(self) -> list[Json]:
        ids = self.ask("docker", "ps", "--all", "--quiet").split() if self.has_docker else []
        found = json.loads(self.ask("docker", "inspect", *ids) or "[]") if ids else []
        return [one for one in found if not one["Name"].startswith("/k8s_")]

    def pods(self) -> list[Json]:
        listed = self.ask(*self.kubectl, "get", "--raw=/api/v1/pods") if self.kubectl else ""
        return list(json.loads(listed)["items"]) if listed else []


def moment(stamp: str | None) -> float:
    """An RFC 3339 time in UTC, to the second; 0 for none."""
    return datetime.fromisoformat(f"{stamp[:19]}+00:00").timestamp() if stamp and stamp > "1970" else 0


def service(name: str, uptime: float | None, is_restarting: bool, death: Json | None, limit: str | None) -> Json:
    state = {"uptime": uptime, "isRestarting": is_restarting, "death": death, "memoryLimit": limit}
    return {"name": name, "workload": name, **state}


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
    for unit in place.units() if deaths or not only_deaths else []:
        if unit["Id"].startswith(TRANSIENT) and unit["Id"] not in deaths:
            continue
        uptime = time.monotonic() - int(unit["ExecMainStartTimestampMonotonic"]) / 1e6
        limits = [int(unit[key]) for key in unit if key.startswith("Memory") and unit[key].isdigit()]
        yield service(
            f"unit {unit['Id']} on {place.name}",
            uptime if unit["SubState"] in ("running", "reload") else None,
            unit["SubState"].startswith(("auto-restart", "start")),
            deaths.get(unit["Id"]),
            str(min(limits)) if limits else None,
        )


def container_states(place: Place, since: float) -> Iterator[Json]:
    for one in place.containers():
        state, limit = one["State"], one["HostConfig"].get("Memory")
        ended, is_up = moment(state["FinishedAt"]), state["Running"] and not state["Restarting"]
        # Docker counts only the restarts that it has made by itself, and forgets when the run before began.
        has_died = ended >= int(since) and (one["RestartCount"] > 0 or not is_up)
        how = f"exit {state['ExitCode']}" if not is_up else "ended"
        death = {"id": state["FinishedAt"], "how": how, "lived": max(0, ended - since), "count": one["RestartCount"]}
        yield service(
            f"container {one['Name'].lstrip('/')} on {place.name}",
            time.time() - moment(state["StartedAt"]) if is_up else None,
            state["Restarting"],
            death if has_died else None,
            str(limit) if limit else None,
        )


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
        yield title, place.log("docker", "logs", "--tail", LINES, one["Id"])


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
    return "\n".join(one["MESSAGE"] for one in own or entries)


def is_too_young(status: Json) -> bool:
    """Whether a container has been started again, and has not yet run for as long as it did before it died."""
    running, end = status["state"].get("running"), status["lastState"]["terminated"]
    last_life = moment(end.get("finishedAt")) - moment(end.get("startedAt"))
    return running is not None and time.time() - moment(running.get("startedAt")) < last_life + 5


def errors(place: Place, since: float) -> Iterator[Json]:
    """The services that have died and are not well again, and the pods that are not ready, each with its output."""
    for state in [*unit_states(place, since, only_deaths=True), *container_states(place, since)]:
        if state["death"] and (state["uptime"] is None or state["death"]["count"] > 1):
            kind, name = state["name"].split()[:2]
            is_unit = kind == "unit"
            output = own_output(place, name, since) if is_unit else place.log("docker", "logs", "--tail", LINES, name)
            yield {"name": state["name"], "hasDied": True, "output": output}
    for meta, status, has_died in suspect_containers(place):
        if not status.get("ready"):
            command = [*place.kubectl, "logs", "-n", meta["namespace"], meta["name"], "-c", status["name"]]
            if has_died and is_too_young(status):
                command.append("--previous")
            waiting = status["state"].get("waiting", {})
            output = place.ask(*command, "--tail", LINES) or waiting.get("message") or waiting.get("reason", "")
            name = f"container {status['name']} of pod {meta['namespace']}/{meta['name']}"
            yield {"name": name, "hasDied": has_died and "running" not in status["state"], "output": output}


def main(name: str, timeout: str, verb: str, seconds: str = "0") -> None:
    place, since = Place(name, float(timeout)), time.time() - float(seconds)
    states = (unit_states(place, since, verb == "deaths"), container_states(place, since), pod_states(place, since))
    sources = {"logs": [logs(place)], "errors": [errors(place, since)]}.get(verb, list(states))
    print(json.dumps([one for found in sources for one in found]))


if __name__ == "__main__":
    main(*sys.argv[1:])
