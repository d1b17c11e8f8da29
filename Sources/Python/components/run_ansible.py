#!/usr/bin/python3 -IS
"""Stands in for `ansible-playbook` and `ansible` on the operator's PATH, so that any play runs as it does in the build.

SANDBOX_PLAYS has the path of production's inventory, that of the sandbox's, and the options of the build.
Where the sandbox is kinder than production, a remark says so, which SandboxRemarks.swift puts into the verdict.
"""

import configparser
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

# Nobody is there to answer, and a sandbox has neither production's keys nor the password of Ansible Vault.
ASKING = re.compile(r"-[kKJ]+|--ask-[a-z-]+")
WITH_SECRET = re.compile(r"--((vault|become|conn(ection)?)-pass(word)?-file|vault-id|private-key|key-file)")
INVENTORY = re.compile(r"-i|--inventory(-file)?")
ENDING_WITH_I = re.compile(r"(-[bCDJkKv]+)i")
WITHOUT_INVENTORY = {"localhost", "--version", "--help", "-h", "--syntax-check"}
ONLY_READING = re.compile(r"-h|--(help|version|syntax-check|list-\w+)")


class Command:
    """The arguments of a typed command as the sandbox needs them."""

    def __init__(self, typed: list[str], settings: dict[str, Any]) -> None:
        self.settings = settings
        self.remarks: list[str] = []
        self.arguments = list(self.adapted(typed))
        if any(word.startswith("--inventory=") for word in self.arguments):
            return
        chosen = os.environ.get("ANSIBLE_INVENTORY", settings["inventory"])
        if chosen != settings["inventory"]:
            self.arguments[:0] = [f"--inventory={self.in_sandbox(one)}" for one in chosen.split(",") if one]
            return
        self.arguments.insert(0, f"--inventory={chosen}")
        if not self.is_configured() and WITHOUT_INVENTORY.isdisjoint(typed):
            self.remarks.append(
                "warning: Ansible has found its inventory only because the sandbox supplies it. In production, it may "
                "do nothing and still succeed. Add `-i`, name the inventory in the ansible.cfg of the step's folder, "
                "or give your own ANSIBLE_INVENTORY under `operator.env`."
            )

    def adapted(self, typed: list[str]) -> Iterator[str]:
        words = iter(typed)
        for word in words:
            if joined := ENDING_WITH_I.fullmatch(word):
                yield from self.adapted([joined[1], "-i", next(words, "")])
                continue
            option, _, value = word.partition("=") if word.startswith("--") else (word[:2], "", word[2:])
            if INVENTORY.fullmatch(option):
                yield f"--inventory={self.in_sandbox(value or next(words, ''))}"
            elif WITH_SECRET.fullmatch(option):
                if not value:
                    next(words, "")
                self.remarks.append(f"note: A sandbox has none of your secrets, so `{option}` was not tried.")
            elif not ASKING.fullmatch(word):
                yield word

    def in_sandbox(self, inventory: str) -> str:
        """The sandbox's inventory in the place of production's."""
        named = Path(os.path.expanduser(inventory)).resolve()
        is_list_of_hosts = "," in inventory
        if not is_list_of_hosts and not self.exists(named):
            sys.exit(f"the inventory {inventory} does not exist, so Ansible would skip its hosts")
        return str(self.settings["inventory"]) if self.is_productions(named) and not is_list_of_hosts else inventory

    def is_productions(self, named: Path) -> bool:
        """Whether a path is production's inventory, the folder around that, or a file in it."""
        if "production" not in self.settings:
            return False
        production = Path(self.settings["production"]).resolve()
        return named == production.parent or named.is_relative_to(production)

    def exists(self, named: Path) -> bool:
        """Whether the operator has a path. The sandbox lacks an inventory that git ignores."""
        if named.exists() or not self.is_productions(named):
            return named.exists()
        paths = self.settings.get("productionPaths")
        return paths is None or any(Path(path).resolve().is_relative_to(named) for path in paths)

    def is_configured(self) -> bool:
        """Whether the configuration that Ansible would find without the sandbox names production's inventory."""
        chosen = os.environ.get("ANSIBLE_CONFIG")
        file = Path(chosen if chosen and chosen != self.settings["configuration"] else "ansible.cfg")
        parser = configparser.RawConfigParser(inline_comment_prefixes=(";",))
        try:
            parser.read(file)
            names = parser.get("defaults", "inventory").split(",")
        except (configparser.Error, UnicodeError):
            return False
        paths = [(file.parent / name.strip(" \"'")).resolve() for name in names]
        return "production" not in self.settings or any(self.is_productions(one) and self.exists(one) for one in paths)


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
    typed = Command(sys.argv[1:], settings)
    os.umask(0o022)
    command = [program, *settings["options"], *typed.arguments]
    if name == "ansible" or any(map(ONLY_READING.fullmatch, command)):
        status: int | str = subprocess.call(command, close_fds=False)
    else:
        status = run_playbook(command + settings["skipping"])
    # After a failure, the last line must be its reason.
    if status == 0:
        for remark in typed.remarks:
            print(f"sandbox {remark}", file=sys.stderr)
    sys.exit(status)


if __name__ == "__main__":
    main()
