"""Freezes and restores folders that are shaped like a container runtime's, with real user namespaces and overlays."""

import os
import subprocess
from pathlib import Path

import pytest

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(os.geteuid() != 0, reason="on purpose: only root may choose the ids of a namespace"),
]

SCRIPTS = Path(__file__).parents[3] / "Sources/Python/machines"
SNAPSHOT = "io.containerd.snapshotter.v1.overlayfs/snapshots/{}/fs"
LAYERS = {
    "docker": "plain/var/lib/docker/overlay2/{}/diff",
    "containerd": f"plain/var/lib/containerd/{SNAPSHOT}",
    "k3s": f"plain/var/lib/rancher/k3s/agent/containerd/{SNAPSHOT}",
}
LAYER = LAYERS["containerd"].format(1)
FUNCTIONS = """
PATH=/usr/sbin:/usr/bin
large() { head -c 1M /dev/urandom | install -D /dev/stdin "$@"; }
system() (mkdir -p $1/bin $1/etc; cd -P $1; shift; touch etc/passwd; for name; do ln -s busybox bin/$name; done)
"""


def supervise(script: str, *arguments: str | Path) -> str:
    """Runs one of the provider's scripts with the ids that a sandbox gives it."""
    waiting = ["unshare", "--user", "sh", "-c", 'echo; read -r _; exec "$@"', "sh"]
    command = [*waiting, "/usr/bin/python3", "-IS", SCRIPTS / script, *arguments]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        process.stdout.readline()
        for table in ("uid_map", "gid_map"):
            Path(f"/proc/{process.pid}/{table}").write_text("0 0 1\n1 2000000 65536\n")
        output = process.communicate("\n")[0]
    assert process.returncode == 0
    return output.strip()


def shell(disk: Path, script: str) -> str:
    return supervise("machine.py", "as-root", disk, "unshare", "--mount", "sh", "-ec", FUNCTIONS + script)


def restored(folder: Path, script: str) -> Path:
    shell(folder / "built", f"mkdir upper plain; {script}")
    (folder / "checkpoint").mkdir()
    supervise("archive.py", "freeze", folder / "built", folder / "checkpoint", "box")
    supervise("archive.py", "restore", folder / "restored", folder / "checkpoint", "box")
    return folder / "restored"


def stored(checkpoint: Path) -> set[int]:
    return {file.stat().st_ino for file in (checkpoint / "large").iterdir()}


@pytest.mark.parametrize("runtime", LAYERS)
@pytest.mark.parametrize("entrypoint", ["setcap cap_net_bind_service+ep root/app/server", "chown -R 1000 root/app"])
def test_a_new_container_may_change_its_own_program(tmp_path: Path, runtime: str, entrypoint: str) -> None:
    base, app = map(LAYERS[runtime].format, (1, 2))
    disk = restored(tmp_path, f"system {base} sh chown setcap; large {app}/app/server; large {app}/app/lib/plugin.so")
    options = f"userxattr,lowerdir={app}:{base},upperdir=new,workdir=work"
    shell(disk, f"mkdir new work root; mount --no-canonicalize -t overlay -o {options} overlay root; {entrypoint}")
    assert (disk / "new/app/server").read_bytes() == (disk / app / "app/server").read_bytes()


@pytest.mark.parametrize(
    ("script", "owner"),
    [("system . sh setcap", "0:0"), ("system . sh; large bin/chown", "0:0"), ("system . sh; chown 7:8 server", "7:8")],
)
def test_a_program_in_an_image_of_one_layer_keeps_its_owner(tmp_path: Path, script: str, owner: str) -> None:
    disk = restored(tmp_path, f"large {LAYER}/server; cd -P {LAYER}; {script}")
    assert shell(disk, f"stat -c '%u:%g %a' {LAYER}/server") == f"{owner} 755"


def test_what_no_container_changes_is_shared(tmp_path: Path) -> None:
    other = LAYERS["containerd"].format(2)
    files = [
        f"{LAYER}/usr/local/bin/vault",
        f"{other}/usr/lib/x86_64-linux-gnu/libc.so.6",
        "plain/var/lib/containerd/io.containerd.content.v1.content/blobs/sha256/0",
        "plain/var/lib/rancher/k3s/data/1/bin/k3s",
    ]
    script = [f"system {LAYER} sh cat", f"system {other} sh chown", *(f"large {file}" for file in files)]
    disk = restored(tmp_path, "\n".join(script))
    assert {(disk / file).stat().st_ino for file in files} == stored(tmp_path / "checkpoint")


def test_a_program_with_several_names_is_copied_once(tmp_path: Path) -> None:
    disk = restored(tmp_path, f"large {LAYER}/busybox; cd -P {LAYER}; ln busybox chown; cp busybox copy")
    assert shell(disk, f"cd -P {LAYER}; stat -c %h busybox chown copy").split() == ["2", "2", "1"]


def test_a_later_checkpoint_shares_what_the_restore_has_copied(tmp_path: Path) -> None:
    disk = restored(tmp_path, f"large {LAYER}/server")
    (tmp_path / "later").mkdir()
    supervise("archive.py", "freeze", disk, tmp_path / "later", "box", tmp_path / "checkpoint")
    assert stored(tmp_path / "later") == stored(tmp_path / "checkpoint")
