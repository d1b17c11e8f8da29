"""An operator's laptop for one test: an empty network namespace, a temporary home folder, and its own /etc."""

import os
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path

REPOSITORY = Path(__file__).resolve().parents[3]
COLLECTION = REPOSITORY / "Ansible/ansible_collections/recovery_drills/guard"

# 127.0.9.9, which is also called `shop`, stands for prod, and 127.0.0.2 for a machine of a sandbox.
HOSTS = "127.0.0.1 localhost\n127.0.9.9 shop\n127.0.0.2 staging\n"
INVENTORY = "all: {hosts: {here: {ansible_connection: local}, pi1: {ansible_host: 127.0.0.2}}}"
GUARD = "{recovery_drills.guard.refuse_prod: , tags: always}"
COPIES = {
    "tasks/guard.yml": "standalone/tasks/guard.yml",
    "action_plugins/refuse_prod.py": "plugins/action/refuse_prod.py",
}


def kubeconfig(current="prod"):
    return f"""
current-context: {current}
contexts: [{{name: prod, context: {{cluster: p}}}}, {{name: staging, context: {{cluster: s}}}}]
clusters:
  - {{name: p, cluster: {{server: "https://127.0.9.9:6443"}}}}
  - {{name: s, cluster: {{server: "https://127.0.0.2:6443"}}}}
"""


@dataclass
class Run:
    status: int
    output: str

    def passed(self):
        assert self.status == 0 and '"msg": "THE END"' in self.output, self.output

    def refused(self, *words):
        assert self.status == 2 and '"msg": "THE END"' not in self.output, self.output
        refusals = "\n".join(line for line in self.output.splitlines() if line.startswith("refuse_prod: "))
        for word in words:
            assert word in refusals, self.output


class Laptop:
    def __init__(self, ansible, folder):
        self.ansible, self.home = ansible, folder.resolve()
        self.guard = GUARD
        self.environment = {
            "PATH": "/usr/bin:/bin",
            "LC_ALL": "C.UTF-8",
            "HOME": str(self.home),
            "TMPDIR": str(self.home),
            "ANSIBLE_COLLECTIONS_PATH": str(REPOSITORY / "Ansible"),
            "ANSIBLE_PYTHON_INTERPRETER": "/usr/bin/python3",
            "ANSIBLE_PIPELINING": "true",
        }
        self.write(
            {
                # ssh takes the home folder from here, and not from HOME.
                "etc/passwd": f"operator:x:{os.getuid()}:{os.getgid()}::{self.home}:/bin/sh\n",
                "etc/nsswitch.conf": "hosts: files\n",
                "etc/hosts": HOSTS,
                "plays/prod-networks.txt": "127.0.9.9/32\n",
                "plays/hosts.yml": INVENTORY,
            }
        )

    def write(self, files):
        for name, text in files.items():
            path = self.home / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text)
            path.chmod(0o600)

    def copy_the_guard(self):
        """Does without the collection, as somebody who has copied its files."""
        self.write({f"plays/{copy}": (COLLECTION / original).read_text() for copy, original in COPIES.items()})
        self.guard = "{import_tasks: tasks/guard.yml, tags: always}"
        del self.environment["ANSIBLE_COLLECTIONS_PATH"]

    def run(self, program, *arguments, env=None):
        # fmt: off
        isolation = [
            shutil.which("bwrap"), "--unshare-user", "--unshare-net", "--die-with-parent", "--new-session",
            "--ro-bind", "/", "/", "--dev", "/dev", "--bind", self.home, self.home,
            "--ro-bind", self.home / "etc", "/etc", "--chdir", self.home / "plays",
        ]
        # fmt: on
        result = subprocess.run(
            [*isolation, "--", self.ansible / program, *arguments],
            env={**self.environment, **(env or {})},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=600,
            check=False,
        )
        return Run(result.returncode, result.stdout)

    def play(self, *tasks, hosts="here", keywords="", files=None, env=None, options=()):
        """Plays the guard, the tasks, and a last task that says THE END."""
        play = f"- hosts: {hosts}\n  gather_facts: false\n  {keywords}\n  pre_tasks: [{self.guard}]\n  tasks:\n"
        play += "".join(f"    - {task}\n" for task in (*tasks, "debug: {msg: THE END}"))
        self.write({"plays/play.yml": play, **(files or {})})
        return self.run("ansible-playbook", "-i", "hosts.yml", "play.yml", *options, env=env)
