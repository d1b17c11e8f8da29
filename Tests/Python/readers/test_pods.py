"""The volumes of pods, mounted where the kubelet would."""

import shlex

import pytest

POD = "a" * 32
CLAIM = {"volume": "pv", "path": "", "node": "", "uid": "first"}
VOLUME = "volume of claim shop/data"
DATABASE = f"database app.db in {VOLUME}"
FILL = """python3 -c 'import sqlite3; sqlite3.connect("app.db").execute("CREATE TABLE links AS SELECT 1 AS id")'"""


def mount_of(pod):
    return f"/var/lib/kubelet/pods/{pod}/volumes/kubernetes.io~csi/pv/mount"


def traces(reading):
    return {name: one["trace"] for name, one in reading.items() if one["place"] == "kubernetes" and "trace" in one}


@pytest.fixture
def claim(machine):
    """The first survey of a claim, whose pod has then ended."""
    machine.run(f"""mount -m -t tmpfs tmpfs /run/disk; mount -m --bind /run/disk {mount_of("old")}
        cd /run/disk; mkdir level; echo a | tee photo level/CURRENT level/LOCK; {FILL}""")
    before = machine.read("claims", claims={"shop/data": CLAIM})
    machine.run(f"umount {mount_of('old')}")
    return before


@pytest.mark.parametrize("node", ["box", "another"])
def test_a_claim_has_the_same_traces_in_a_new_pod(machine, claim, node):
    machine.run(f"mount -m --bind /run/disk {mount_of('new')}")
    assert set(traces(claim)) == {VOLUME, DATABASE, "file photo", "folder level"}
    assert traces(machine.read("traces", place=node, installed=["/usr"])) == traces(claim)


def test_a_claim_that_was_emptied_has_lost_its_files_in_a_new_pod_too(machine, claim):
    machine.run(f"mount -m --bind /run/disk {mount_of('new')}; rm -r /run/disk/*")
    assert set(traces(machine.read("traces", installed=["/usr"]))) == {VOLUME}
    lost = claim.lost_in(machine.read("claims", claims={"shop/data": CLAIM}))
    assert lost == {DATABASE: ["all"], "file photo": ["all"], "folder level": ["all"]}


def test_the_folder_that_a_mount_has_left_is_not_the_claim(machine, claim):
    assert traces(machine.read("traces", installed=["/usr"])) == {}
    assert claim[VOLUME]["about"]["volumeUID"] == claim[DATABASE]["about"]["volumeUID"] == "first"


def start_pod(machine, uid, mount):
    """Starts Redis in /srv, with a SQLite database open there."""
    home = f"/var/lib/kubelet/pods/{uid}"
    machine.run(f"""mkdir -p /var/log/pods/shop_app_{uid} {home}/volumes/kubernetes.io~{{empty-dir,local-volume}}/data
        mount -m -t tmpfs tmpfs {home}/volumes/kubernetes.io~empty-dir/memory; touch {home}/etc-hosts""")
    script = f"""cd {home}; mount --bind etc-hosts /etc/hosts; mount {mount} /srv; cd /srv; {FILL}
        ln -sf /usr/bin/redis-check-rdb /tmp/redis-server; exec /tmp/redis-server 4<app.db"""
    machine.serve(f"exec unshare --mount sh -ec {shlex.quote(script)}", until="redis-cli ping")


@pytest.mark.parametrize(
    ("mount", "ends_with_pod"),
    [
        ("--bind volumes/*~empty-dir/data", True),
        ("--bind volumes/*~empty-dir/memory", True),
        ("-t tmpfs tmpfs", False),
        ("--bind volumes/*~local-volume/data", False),
        ("--bind /srv", False),
    ],
)
def test_data_in_an_empty_dir_is_marked_with_its_pod_and_counts_while_that_lives(machine, mount, ends_with_pod):
    start_pod(machine, POD, mount)
    machine.run("redis-cli set cart 1")
    assert len(machine.losses("redis-cli flushall", "redis", "sqlite")) == 1
    for name in ("server Redis", "database /srv/app.db"):
        assert machine.first[f"{name} in pod shop/app"]["about"].get("endsWithPod") == (POD if ends_with_pod else None)


@pytest.mark.parametrize(("volume", "losses"), [("empty-dir", 0), ("local-volume", 1)])
def test_only_an_empty_dir_may_be_lost_with_its_pod(machine, volume, losses):
    start_pod(machine, POD, f"--bind volumes/*~{volume}/data")
    machine.run("redis-cli set cart 1")
    before = machine.read("redis")
    machine.run("redis-cli shutdown nosave")
    start_pod(machine, "b" * 32, "--bind volumes/*~empty-dir/data")
    assert len(before.lost_in(machine.read("redis"))) == losses
