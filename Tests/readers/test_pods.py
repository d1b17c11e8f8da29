"""The volumes of pods, mounted where the kubelet would."""

import pytest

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
