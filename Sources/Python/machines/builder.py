"""builder.py SPEC: builds an image with Buildah, and writes it to an archive.

It is started as `machine.py` is. Buildah runs as a machine's root would, for which the user's own id does not exist.
Of the host it sees /usr, and the folders that SPEC names. Its network is the sandbox's. So a step that leaves
Buildah's chroot has gained nothing but the layers of its own image.
"""

import fcntl
import json
import os
import sys
from typing import NoReturn, TypedDict

import machine

READ_ONLY, REMOUNT = 1, 32
#: The flags of statvfs(3) that a remount must repeat, with their values for mount(2).
KEPT = {os.ST_NOSUID: machine.NO_SUID, os.ST_NODEV: machine.NO_DEV, os.ST_NOEXEC: machine.NO_EXEC}
#: Buildah needs /var/cache for each `FROM` that names no registry.
TEMPORARY = ("run", "tmp", "var/cache")
#: The descriptors of the log and of the archive, which no step gets.
LOG, ARCHIVE = 8, 9
#: The time of all files, so that an image depends only on its content. gzip and zip refuse the year 1970.
TIME = 946684800

#: Builds the recipes in their order. Each gets the ids of the earlier ones' images, as BuildPlan.swift says.
SCRIPT = f"""
name=$1 target=$2; shift 2
build() {{
    buildah rm --all >/dev/null
    recipes=(/recipes/*)
    last=$((${{#recipes[@]}} - 1))
    : >/tmp/ids.sed
    for index in $(seq 0 $last); do
        echo "RECIPE $index"
        sed --file=/tmp/ids.sed /recipes/$index >/tmp/Dockerfile
        buildah build --layers --timestamp={TIME} --identity-label=false --format=docker --isolation=chroot \\
            --network=host --pull=missing --retry=1 --iidfile=/tmp/id --file=/tmp/Dockerfile \\
            --target="$([ $index != $last ] || echo "$target")" "$@" {ARCHIVE}>&-
        id=$(cut -d: -f2 /tmp/id)
        echo "s|sandbox.invalid/recipe-$index-id|$id|g" >>/tmp/ids.sed
    done
    buildah push --quiet "$id" "docker-archive:/var/tmp/image.tar:$name"
    cat /var/tmp/image.tar >&{ARCHIVE}
}}
set -o pipefail
build "$@" 2>&1 {LOG}>&- | while IFS= read -r line || [ "$line" ]; do
    printf '%s\\n' "$line"
    printf '%s\\n' "$line" >&{LOG}
done
"""


class Build(TypedDict):
    """The paths are the host's."""

    root: str  # an empty folder
    shown: dict[str, str]  # what the build may read, by its path inside
    layers: str  # kept from one build to the next
    scratch: str
    archive: str
    log: str  # has the output while the build runs
    name: str
    target: str  # empty for the last stage
    options: list[str]


def show(source: str, target: str) -> None:
    os.makedirs(os.path.dirname(target), exist_ok=True)
    machine.bind(source, target)
    kept = sum(flag for state, flag in KEPT.items() if os.statvfs(target).f_flag & state)
    machine.mount("", target, flags=REMOUNT | machine.BIND | READ_ONLY | kept)


def furnish(spec: Build) -> None:
    """Makes the build's root in the working folder. What is read-only now stays so in its user namespace."""
    for target, source in {"/usr": "/usr", **spec["shown"]}.items():
        show(source, f".{target}")
    for name in ("bin", "sbin", "lib", "lib64"):
        os.symlink(f"usr/{name}", name)
    for target, source in {"var/lib/containers": spec["layers"], "var/tmp": spec["scratch"]}.items():
        machine.make_for_machine(source)
        machine.bind(source, target)
    for folder in ("dev", "proc", "sys"):
        os.mkdir(folder)
    for device in machine.DEVICES:
        machine.bind(f"/dev/{device}", f"dev/{device}")
    for number, name in enumerate(("stdin", "stdout", "stderr")):
        os.symlink(f"/proc/self/fd/{number}", f"dev/{name}")
    os.symlink("/proc/self/fd", "dev/fd")
    for folder in ("dev/pts", "dev/shm"):
        os.mkdir(folder)


def build(spec: Build) -> NoReturn:
    def start() -> None:
        # Only a mount of this namespace can become its root.
        machine.mount(".", ".", flags=machine.BIND | machine.RECURSIVE)
        os.chdir("../root")
        machine.mount_new("proc", "proc", machine.INERT)
        machine.mount_new("devpts", "dev/pts", machine.NO_SUID | machine.NO_EXEC, "newinstance,ptmxmode=666")
        for folder in ("dev/shm", *TEMPORARY):
            machine.mount_new("tmpfs", folder)
        machine.enter_root()
        variables = {"PATH": "/opt/buildah/bin:/usr/bin", "HOME": "/tmp", "TMPDIR": "/var/tmp"}
        machine.execute(["bash", "-ec", SCRIPT, "build", spec["name"], spec["target"], *spec["options"]], variables)

    # Buildah's own locks name processes, and each build has its own.
    fcntl.flock(os.open(f"{spec['layers']}.lock", os.O_CREAT | os.O_RDWR, 0o600), fcntl.LOCK_EX)
    for descriptor, path in {LOG: spec["log"], ARCHIVE: spec["archive"]}.items():
        os.dup2(os.open(path, os.O_CREAT | os.O_WRONLY | os.O_TRUNC, 0o600), descriptor)
    machine.unshare(machine.NEW_MOUNT)
    machine.mount("", "/", flags=machine.RECURSIVE | machine.PRIVATE)
    machine.mount_new("tmpfs", spec["root"], options="mode=755")
    os.mkdir(f"{spec['root']}/root")
    os.chdir(f"{spec['root']}/root")
    furnish(spec)
    for folder in TEMPORARY:
        os.mkdir(folder)
    machine.become_machine_root()
    machine.unshare(machine.NEW_MOUNT | machine.NEW_PID | machine.NEW_UTS | machine.NEW_IPC)
    machine.run_first_process(start)


if __name__ == "__main__":
    os.umask(0o022)
    try:
        build(json.loads(sys.argv[1]))
    except OSError as error:
        sys.exit(str(error))
