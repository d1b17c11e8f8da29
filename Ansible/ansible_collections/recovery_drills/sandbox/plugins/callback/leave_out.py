"""leave_out: skips the tasks that a manifest's `ansible.leaveOut` names, and notes each of them.

A sandbox enables it by variables, so no play has to be edited. It is of no use outside one.
"""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any

from ansible.plugins.callback import CallbackBase


def names_module(entry: str, module: str) -> bool:
    """Returns whether both are the same module; either may lack its collection."""
    return entry == module or entry == module.rpartition(".")[2] or module == entry.rpartition(".")[2]


class CallbackModule(CallbackBase):  # type: ignore[misc]
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "recovery_drills.sandbox.leave_out"
    CALLBACK_NEEDS_ENABLED = True

    def __init__(self) -> None:
        super().__init__()
        self.entries: list[str] = json.loads(os.environ["LEAVE_OUT"])
        self.record = Path(os.environ["LEAVE_OUT_RECORD"])

    def v2_runner_on_start(self, _host: Any, task: Any) -> None:
        """Ansible calls this for each host, just before it forks the process that runs the task."""
        title = task.get_name()
        if not any(entry in (task.name, title) or names_module(entry, task.action) for entry in self.entries):
            return
        # The task is reported as skipped, and so is a result that it registers.
        task.when = [False]
        with self.record.open("a") as record:
            record.write(" ".join(title.split()) + "\n")
