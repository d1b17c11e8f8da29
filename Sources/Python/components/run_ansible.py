#!/usr/bin/python3 -IS
"""Stands in for `ansible-playbook` and `ansible` on the operator's PATH, so that any play runs as it does in the build.

SANDBOX_PLAYS has the path of production's inventory, that of the sandbox's, and the options of the build.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

# Nobody is there to answer, and a sandbox has neither production's keys nor the password of Ansible Vault.
ASKING = re.compile(r"-[kKJ]+|--ask-[a-z-]+")
WITH_SECRET = re.compile(r"--((vault|become|conn(ection)?)-pass(word)?-file|vault-id|private-key|key-file)")
INVENTORY = re.compile(r"-i|--inventory(-file)?")
ONLY_READING = re.compile(r"-h|--(help|version|syntax-check|list-\w+)")


def in_sandbox(inventory: str, settings: dict[str, str]) -> str:
    """The sandbox's inventory in the place of production's, of the folder around that, or of a file in it."""
    if "production" not in settings:
        return inventory
    named = Path(inventory).resolve()
    production = Path(settings["production"]).resolve()
    return (
        settings["inventory"] if named in (production, production.parent) or production in named.parents else inventory
    )


def adapted(arguments: list[str], settings: dict[str, str]) -> Iterator[str]:
    words = iter(arguments)
    for word in words:
        option, _, value = word.partition("=") if word.startswith("--") else (word[:2], "", word[2:])
        if INVENTORY.fullmatch(option):
            yield f"--inventory={in_sandbox(value or next(words, ''), settings)}"
        elif WITH_SECRET.fullmatch(option):
            if not value:
                next(words, "")
        elif not ASKING.fullmatch(word):
            yield word


def run_playbook(command: list[str]) -> int | str:
    """Ansible itself succeeds if no host matches."""
    with tempfile.TemporaryDirectory() as folder:
        results = Path(folder, "results.json")
        callbacks = filter(None, ["recovery_drills.sandbox.results", os.environ.get("ANSIBLE_CALLBACKS_ENABLED")])
        variables = {"PLAY_RESULTS": str(results), "ANSIBLE_CALLBACKS_ENABLED": ",".join(callbacks)}
        status = subprocess.call(command, env=os.environ | variables)
        if status == 0 and results.exists() and not json.loads(results.read_text())["recap"]:
            return "ansible-playbook has run no task, since its plays match no host, or its tags match no task"
        return status


def main() -> None:
    folder, name = os.path.split(sys.argv[0])
    program = shutil.which(name, path=":".join(one for one in os.get_exec_path() if one != folder))
    if program is None:
        sys.exit(f"{name}: command not found")
    # The build gives each of its steps the options itself.
    if "PLAY_RESULTS" in os.environ or "SANDBOX_PLAYS" not in os.environ:
        os.execv(program, [program, *sys.argv[1:]])
    settings = json.loads(os.environ["SANDBOX_PLAYS"])
    os.environ["ANSIBLE_INVENTORY"] = in_sandbox(os.environ.get("ANSIBLE_INVENTORY", settings["inventory"]), settings)
    os.umask(0o022)
    command = [program, *settings["options"], *adapted(sys.argv[1:], settings)]
    if name == "ansible" or any(map(ONLY_READING.fullmatch, command)):
        os.execv(program, command)
    sys.exit(run_playbook(command + settings["skipping"]))


if __name__ == "__main__":
    main()
