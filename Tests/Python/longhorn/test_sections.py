"""What the example's steps do to folders and objects. What Longhorn then does with them is not tested here."""

import json
import os
import shutil
import subprocess
import time
from pathlib import Path

import pytest
from longhorn_nodes import BLOCK, EXAMPLE, IMAGES, SIZE, VOLUME, Cluster, item, make_replica, write_block

CORRUPTED = "A replica is corrupted"
LOST = "Longhorn has lost a volume"
DUMP = "Restore the objects from a dump"
COPY = "Copy the data into a new volume"
START = "Start the restored volume"
BASE, OWN, USERS, HEAD = IMAGES


@pytest.fixture
def cluster(isolation) -> Cluster:
    return Cluster(isolation)


def replica_nodes(cluster: Cluster) -> list[str]:
    return [replica["spec"]["nodeID"] for replica in cluster.objects("Replica")]


def folder_of(replica: dict) -> Path:
    return Path(replica["spec"]["diskPath"], "replicas", replica["spec"]["dataDirectoryName"])


def listed(cluster: Cluster) -> list[Path]:
    return [Path(line.split()[1]) for line in (cluster.root / "replica-folders").read_text().splitlines()]


def age(folder: Path, seconds: float) -> None:
    os.utime(folder / HEAD, (time.time() - seconds,) * 2)


def test_the_replica_with_a_damaged_block_is_deleted(cluster: Cluster) -> None:
    write_block(cluster.folders["pi2"] / BASE, 3, 9)
    cluster.follow(CORRUPTED)
    assert replica_nodes(cluster) == ["pi1", "pi3"]


def test_a_hole_in_place_of_written_zeros_is_damage(cluster: Cluster) -> None:
    subprocess.run(["fallocate", "--dig-holes", cluster.folders["pi3"] / OWN], check=True)
    cluster.follow(CORRUPTED)
    assert replica_nodes(cluster) == ["pi1", "pi2"]


def test_nothing_is_deleted_where_only_the_head_and_the_layout_differ(cluster: Cluster) -> None:
    shutil.rmtree(cluster.folders["pi1"])
    make_replica(cluster.folders["pi1"], {BASE: IMAGES[BASE], USERS: IMAGES[OWN] | IMAGES[USERS], HEAD: {}})
    with pytest.raises(subprocess.CalledProcessError):
        cluster.follow(CORRUPTED)
    assert len({line.split()[0] for line in (cluster.root / "replica-digests").read_text().splitlines()}) == 1
    assert replica_nodes(cluster) == ["pi1", "pi2", "pi3"]


def test_the_digests_read_no_holes(cluster: Cluster) -> None:
    def bytes_read() -> int:
        return int(Path("/proc/self/io").read_text().split()[1])

    write_block(cluster.folders["pi2"] / BASE, 3, 9)
    before = bytes_read()
    cluster.follow(CORRUPTED)
    # All programs together, with their own files, read less than the length of one image.
    assert bytes_read() - before < SIZE


def test_a_volume_that_still_has_its_object_is_left_alone(cluster: Cluster) -> None:
    with pytest.raises(subprocess.CalledProcessError):
        cluster.follow(LOST)
    assert not (cluster.root / "replica-folders").exists()


def test_only_the_processes_of_this_volume_are_stopped(cluster: Cluster) -> None:
    def orphan(name: str, kind: str, node: str, **parameters: str) -> dict:
        spec = {"nodeID": node, "orphanType": kind, "parameters": parameters}
        # One that Longhorn makes while its webhooks are down has no labels.
        return item("Orphan", name, {}, spec=spec)

    cluster.lose_objects()
    orphans = [
        orphan("engine", "engine-instance", "pi3", InstanceName=f"{VOLUME}-e-0"),
        orphan("replica", "replica-instance", "pi2", InstanceName=f"{VOLUME}-r-823bc6be"),
        orphan("folder", "replica", "pi2", DataName=cluster.folders["pi2"].name),
        orphan("foreign", "engine-instance", "pi3", InstanceName="pvc-other-e-0"),
    ]
    cluster.save(cluster.objects() + orphans)
    cluster.follow(LOST)
    assert [one["metadata"]["name"] for one in cluster.objects("Orphan")] == ["replica", "folder", "foreign"]
    signalled = [file.read_text() for file in cluster.root.glob("*.pi?")]
    assert signalled == [f"[-]-replica-instance-name {VOLUME}-\n"] * 3


def test_the_best_folder_is_whole_and_was_written_last(cluster: Cluster) -> None:
    age(cluster.folders["pi1"], 60)
    write_block(cluster.folders["pi2"] / HEAD, 10, 5)
    age(cluster.folders["pi2"], 61)
    age(cluster.folders["pi3"], 3600)
    large = make_replica(cluster.folder("pi1", "00000000"), IMAGES | {HEAD: dict.fromkeys(range(99), 7)})
    age(large, 86400)
    make_replica(cluster.folder("pi3", "ffffffff"), Rebuilding=True)
    (make_replica(cluster.folder("pi3", "eeeeeeee")) / BASE).unlink()
    (make_replica(cluster.folder("pi3", "dddddddd")) / "volume.meta").write_text("")
    cluster.lose_objects()
    cluster.follow(LOST)
    assert listed(cluster) == [cluster.folders["pi2"], cluster.folders["pi1"], cluster.folders["pi3"], large]


def test_the_drills_old_folders_are_usable_and_not_chosen(cluster: Cluster) -> None:
    cluster.run(f"bash {EXAMPLE}/faults/leave-old-folders.sh")
    for folder in cluster.folders.values():
        write_block(folder / HEAD, 3, 5)
    cluster.lose_objects()
    cluster.follow(LOST)
    assert len(listed(cluster)) == 9
    assert set(listed(cluster)[:3]) == set(cluster.folders.values())


def test_a_dump_gives_back_the_folders_under_a_new_name(cluster: Cluster) -> None:
    write_block(cluster.folders["pi2"] / HEAD, 10, 5)
    heads = [(folder / HEAD).stat().st_ino for folder in cluster.folders.values()]
    cluster.lose_objects()
    cluster.follow(LOST, DUMP)

    *replicas, volume = cluster.objects("Replica", "Volume")
    replicas.sort(key=lambda replica: replica["spec"]["nodeID"])
    assert [(folder_of(replica) / HEAD).stat().st_ino for replica in replicas] == heads
    assert not any(folder.exists() for folder in cluster.folders.values())
    assert [replica["spec"]["failedAt"] == "" for replica in replicas] == [False, True, False]
    assert not any("ownerReferences" in replica["metadata"] for replica in replicas)
    assert volume["spec"] == {
        "size": str(SIZE),
        "numberOfReplicas": 3,
        "nodeID": "",
        "fromBackup": "",
        "dataSource": "",
    }

    cluster.follow(START)
    assert [replica["metadata"]["ownerReferences"][0]["uid"] for replica in cluster.objects("Replica")] == ["new"] * 3


def test_a_dump_that_does_not_know_the_best_folder_changes_nothing(cluster: Cluster) -> None:
    make_replica(cluster.folder("pi3", "34d8bb28"), IMAGES | {HEAD: IMAGES[HEAD] | {10: 5}})
    cluster.lose_objects()
    cluster.follow(LOST)
    with pytest.raises(subprocess.CalledProcessError):
        cluster.follow(DUMP)
    assert cluster.objects("Replica", "Volume") == []
    assert all(folder.exists() for folder in cluster.folders.values())


def test_a_new_volume_gets_what_the_best_folders_chain_shows(cluster: Cluster) -> None:
    write_block(cluster.folders["pi3"] / HEAD, 10, 5)
    cluster.lose_objects()
    cluster.follow(LOST, COPY, START)

    replica, volume = cluster.objects("Replica", "Volume")
    expected = bytearray(SIZE)
    for block, byte in {1: 1, 3: 4, 4: 2, 5: 3, 10: 5, 9000: 4}.items():
        expected[block * BLOCK : (block + 1) * BLOCK] = bytes([byte]) * BLOCK
    meta = json.loads((folder_of(replica) / "volume.meta").read_text())
    is_right = (folder_of(replica) / meta["Head"]).read_bytes() == expected
    assert is_right
    assert meta["Parent"] == json.loads((folder_of(replica) / f"{meta['Head']}.meta").read_text())["Parent"] == ""
    assert replica["spec"]["diskID"] == replica["metadata"]["labels"]["longhorndiskuuid"] == "disk-of-pi3"
    assert replica["spec"]["volumeSize"] == volume["spec"]["size"] == str(SIZE)
    assert all(folder.exists() for folder in cluster.folders.values())
