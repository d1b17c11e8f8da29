"""results: keeps what a playbook has changed, and where it has failed, in the JSON file that PLAY_RESULTS names.

PlaybookResults.swift reads it. Ansible's own `junit` callback drops diffs and unreachable hosts.
"""

from __future__ import annotations

import json
import os
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from ansible.plugins.callback import CallbackBase

Json = dict[str, Any]

#: A task installs files if it has one of these arguments, which say what to write, and one that says where.
SOURCES = {"src", "content", "url", "repo", "virtualenv", "line", "block", "regexp", "option"}
PLACES = ("dest", "path", "virtualenv")


class CallbackModule(CallbackBase):  # type: ignore[misc]
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "recovery_drills.sandbox.results"
    CALLBACK_NEEDS_ENABLED = True

    def __init__(self) -> None:
        super().__init__()
        # A playbook that a task starts must not write to this file too.
        self.file = os.environ.pop("PLAY_RESULTS", None)
        self.plays: list[str] = []
        #: For each play: where it is written, the files and folders of its tasks, and whether it has matched a host.
        self.sources: list[Json] = []
        self.changes: dict[str, Json] = {}
        self.failures: list[Json] = []
        self.recap: list[Json] = []
        self.installs: list[Json] = []
        self.starts: dict[tuple[str, str], float] = {}
        #: The tasks that only give a file its first content, or a random one. Such a file is data.
        self.seeding: set[str] = set()

    def save(self) -> None:
        if self.file is None:
            return
        changes = [change for change in self.changes.values() if change["hosts"]]
        text = json.dumps(
            {
                "plays": self.plays,
                "sources": self.sources,
                "changes": changes,
                "failures": self.failures,
                "recap": self.recap,
                "installs": self.installs,
            },
            ensure_ascii=False,
        )
        draft = Path(f"{self.file}.new")
        draft.write_text(text, encoding="utf-8", errors="replace")
        draft.replace(self.file)

    def change_of(self, task: Any) -> Json:
        new = {"play": self.plays[-1], "task": task.get_name().strip(), "hosts": [], "diff": ""}
        return self.changes.setdefault(task._uuid, new)

    def v2_playbook_on_play_start(self, play: Any) -> None:
        self.plays.append(play.get_name().strip())
        file, _, line = play.get_path().rpartition(":")
        paths = sorted(set(paths_of(play)))
        self.sources.append({"file": os.path.normpath(file), "line": int(line or 0), "paths": paths, "hasHost": True})
        self.save()

    def v2_playbook_on_no_hosts_matched(self) -> None:
        self.sources[-1]["hasHost"] = False

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        """An included task is not known when its play begins."""
        paths = self.sources[-1]["paths"]
        paths += set(paths_of(task)).difference(paths)

    def v2_on_file_diff(self, result: Any) -> None:
        for item in items_of(result):
            if item.get("changed") and item.get("diff"):
                self.change_of(result._task)["diff"] += self._get_diff(item["diff"])

    def v2_runner_on_start(self, host: Any, task: Any) -> None:
        self.starts[host.name, task._uuid] = time.time()
        content = str(task.args.get("content"))
        is_random = (
            "/dev/null" in content and "lookup" in content or "| random" in content or "random_string" in content
        )
        is_kept = str(task.args.get("force")).lower() in ("false", "no") and task.args.keys() & {"src", "content"}
        if is_kept or is_random:
            self.seeding.add(task._uuid)

    def note_install(self, result: Any) -> None:
        """The result has the exact file. With `no_log` it is empty, and only the task's arguments say where that is."""
        task, answer = result._task, result._result
        arguments = {key: one for key, one in task.args.items() if one is not None}
        if SOURCES.isdisjoint(arguments) or task._uuid in self.seeding:
            return
        known = (answer, answer.get("invocation", {}).get("module_args", {}), arguments)
        places = (str(one.get(key)) for one in known if isinstance(one, dict) for key in PLACES)
        if path := next((one for one in places if one.startswith("/") and "{{" not in one), None):
            began = self.starts.get((result._host.name, task._uuid), time.time())
            self.installs.append({"path": os.path.normpath(path), "began": began, "ended": time.time()})

    def v2_runner_item_on_ok(self, result: Any) -> None:
        self.note_install(result)

    def v2_runner_on_ok(self, result: Any) -> None:
        self.note_install(result)
        if result._result.get("changed"):
            hosts = self.change_of(result._task)["hosts"]
            if result._host.name not in hosts:
                hosts.append(result._host.name)

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:
        if ignore_errors:
            # The recap counts its change too.
            self.v2_runner_on_ok(result)
        failed = [item for item in items_of(result) if item.get("failed") or item.get("unreachable")]
        failed = failed or [result._result]
        self.failures.append(
            {
                "task": result._task.get_name().strip(),
                "host": result._host.name,
                "isIgnored": bool(ignore_errors),
                "message": str(failed[0].get("msg", "")),
                "stderr": str(failed[0].get("stderr") or failed[0].get("module_stderr") or ""),
                "stdout": str(failed[0].get("stdout") or failed[0].get("module_stdout") or ""),
                "details": "\n".join(self._dump_results(item) for item in failed),
            }
        )
        self.save()

    def v2_runner_on_unreachable(self, result: Any) -> None:
        self.v2_runner_on_failed(result, ignore_errors=result._task.ignore_unreachable)

    def v2_playbook_on_stats(self, stats: Any) -> None:
        self.recap = [{"host": host, **stats.summarize(host)} for host in sorted(stats.processed)]
        self.save()


def paths_of(part: Any) -> Iterator[str]:
    """The files and the roles' folders that Ansible has loaded for a play, a block or a task."""
    if file := part.get_path().rpartition(":")[0]:
        yield os.path.normpath(file)
    for role in filter(None, [getattr(part, "_role", None), *getattr(part, "roles", [])]):
        yield from (os.path.normpath(one._role_path) for one in [role, *role.get_all_dependencies()])
    for key in ("pre_tasks", "tasks", "post_tasks", "handlers", "block", "rescue", "always"):
        for inner in getattr(part, key, None) or []:
            yield from paths_of(inner)


def items_of(result: Any) -> list[Json]:
    """The result of each item of a loop, or else the task's one result."""
    items = result._result.get("results") if result._task.loop or result._task.loop_with else None
    return [item for item in items if isinstance(item, dict)] if isinstance(items, list) else [result._result]
