"""The VM's side of the Mac's scripts: `agent.py STEP ARGUMENT...`, which reads stdin and answers on stdout.

../session.sh calls the steps in this order: prepare; for each repository collect, confirm, compare and receive; stage;
run, and meanwhile perhaps save and interrupt; finish; for each repository collect and confirm.
"""

import getpass
import hashlib
import os
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

from job import Job
from manifests import needs
from tree import Tree, alias, forget
from wire import encode_list, read_list, read_text, unpack

GUEST = Path(__file__).resolve().parent
STATE = GUEST.parent


class Refusal(Exception):
    """Something that the user must change before a command can run."""


def prepare(dns: str, mac_time: str) -> None:
    """Checks that nothing of the Mac is shared with the VM, and installs what is missing."""
    shared = subprocess.run(
        ["findmnt", "--noheadings", "--list", "--types", "virtiofs,9p,fuse.sshfs", "--output", "TARGET"],
        stdout=subprocess.PIPE,
        text=True,
    ).stdout.splitlines()
    if shared:
        raise Refusal(f"folders of the Mac are mounted at {', '.join(shared)}: remove these mounts from the VM")
    if os.environ.get("SSH_AUTH_SOCK"):
        raise Refusal("the Mac's ssh agent is forwarded to the VM: turn that off")

    # The VM's clock stands still while the Mac sleeps, and the next regular correction may be half an hour away.
    if abs(time.time() - int(mac_time)) > 60:
        subprocess.run(["sudo", "systemctl", "try-restart", "systemd-timesyncd"], stdout=sys.stderr)

    scripts = (GUEST / "provision.sh").read_bytes() + (GUEST / "install-swift.sh").read_bytes()
    wanted = hashlib.sha256(scripts + dns.encode()).hexdigest()
    done = STATE / "provisioned"
    if not done.exists() or done.read_text() != wanted:
        subprocess.run(["sudo", "bash", GUEST / "provision.sh", dns], stdout=sys.stderr, check=True)
        done.write_text(wanted)


def admit() -> None:
    """Lets the public key on stdin log in by ssh. Prints the user's name and the VM's own public key."""
    line = f"restrict,port-forwarding {sys.stdin.read().strip()}"
    keys = Path.home() / ".ssh/authorized_keys"
    if line not in read_text(keys).splitlines():
        with keys.open("a") as file:
            file.write(f"\n{line}\n")
    print(getpass.getuser(), Path("/etc/ssh/ssh_host_ed25519_key.pub").read_text().strip())


def receive(root: str) -> None:
    tree = Tree(root)
    tree.receive()
    sys.stdout.buffer.write(encode_list(dict.fromkeys(needs(tree.root))))


def save() -> None:
    """Reads what ../watch.sh sends, and gives each file to the innermost repository that holds it."""
    folder = STATE / "save"
    unpack(folder)
    if (folder / "files.tar").exists():
        unpack(folder / "files", folder / "files.tar")
    left = {Path("/", path) for name in ("written", "removed") for path in read_list(folder / name)}
    for root in sorted(read_list(folder / "repositories"), reverse=True):
        if own := {path for path in left if path.is_relative_to(root)}:
            Tree(root).take_saves([str(path.relative_to(root)) for path in own], folder / f"files{root}")
            left -= own


def stage(name: str) -> None:
    """Stores a job, and blocks the routes to production as all repositories in the VM describe it."""
    job = Job(STATE / "jobs" / name)
    job.store()
    known = STATE / "projects"
    projects = {str(job.project), *(known.read_text().splitlines() if known.exists() else [])}
    known.write_text("".join(f"{project}\n" for project in sorted(projects)))
    try:
        subprocess.run(["sudo", "python3", "-B", GUEST / "routes.py", *sorted(projects)], stdout=sys.stderr, check=True)
    except subprocess.CalledProcessError:
        job.finish()
        raise


STEPS: dict[str, Callable[..., int | None]] = {
    "prepare": prepare,
    "collect": lambda root: Tree(root).collect(),
    "confirm": lambda root: Tree(root).confirm(),
    "compare": lambda root: Tree(root).compare(),
    "receive": receive,
    "decision": lambda root: Tree(root).take_decision(),
    "alias": alias,
    "forget": forget,
    "admit": admit,
    "save": save,
    "stage": stage,
    "run": lambda name: Job(STATE / "jobs" / name).run(),
    "interrupt": lambda name: Job(STATE / "jobs" / name).interrupt(),
    "finish": lambda name: Job(STATE / "jobs" / name).finish(),
}

if __name__ == "__main__":
    try:
        sys.exit(STEPS[sys.argv[1]](*sys.argv[2:]))
    except subprocess.CalledProcessError as error:
        print(f"vm: error: `{' '.join(map(str, error.cmd))}` ended with status {error.returncode}", file=sys.stderr)
    except (Refusal, OSError) as error:
        print(f"vm: error: {error}", file=sys.stderr)
    sys.exit(2)
