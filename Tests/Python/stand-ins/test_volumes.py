"""What the provisioner does with real folders. Tests/Labs/test_loop.py has it in a real cluster."""

from types import SimpleNamespace

import pytest
from gitops import volumes
from gitops.kube import new

KEPT = new(*volumes.CLASS, "kept", provisioner="nfs.csi.k8s.io", reclaimPolicy="Retain")
CLONE = {"kind": "PersistentVolumeClaim", "name": "first"}


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.setattr(volumes, "VOLUMES", tmp_path)
    monkeypatch.setattr(volumes, "LONGHORN_IS_DEFAULT", tmp_path / "default")


def claim(name, **spec):
    spec = {"storageClassName": "kept", "accessModes": ["ReadWriteOnce"]} | spec
    spec["resources"] = {"requests": {"storage": "1"}}
    return new(*volumes.CLAIM, f"shop/{name}", metadata={"uid": name}, spec=spec)


def writes(*items):
    written = []
    kube = SimpleNamespace(apply=written.append, patch=lambda _, change: written.append(change))
    kube.all = lambda _, kind: [item for item in items if item["kind"] == kind]
    volumes.reconcile(kube)
    return written


def test_a_volume_has_the_policy_of_its_class_even_if_that_is_deployed_later():
    early = writes(claim("first"))
    changes = [*writes(KEPT, claim("first")), *early, *writes(KEPT, claim("first"), *early)]
    assert [one["spec"]["persistentVolumeReclaimPolicy"] for one in changes] == ["Retain", "Delete", "Retain"]


def test_a_freed_volume_is_left_for_the_next_claim():
    (volume,) = writes(KEPT, claim("first"))
    assert len(writes(KEPT, volume, claim("second"))) == 1
    del volume["spec"]["claimRef"]
    assert writes(KEPT, volume, claim("second")) == []


def test_a_clone_waits_for_its_original_and_gets_its_files(tmp_path):
    clone = claim("second", dataSource=CLONE)
    (volume,) = writes(KEPT, clone, claim("first"))
    (tmp_path / "pvc-first/.note").write_text("old")
    writes(KEPT, clone, claim("first", volumeName="pvc-first"), volume)
    assert (tmp_path / "pvc-second/.note").read_text() == "old"


def test_a_claim_that_cannot_be_filled_is_named():
    claims = [claim("a", dataSource=CLONE), claim("b", dataSourceRef={"kind": "VolumeSnapshot", "name": "night"})]
    assert volumes.findings(claims) == (
        ["the claim shop/a waits for its dataSource shop/first, as it would in production"],
        ["the claim shop/b starts empty, since the lab cannot fill it from a VolumeSnapshot"],
    )


def storage_class(name, provisioner="driver.longhorn.io", **parameters):
    return new(*volumes.CLASS, name, provisioner=provisioner, reclaimPolicy="Delete", parameters=parameters)


@pytest.mark.parametrize(
    ("name", "classes", "files"),
    [
        ("longhorn", [], ["lost+found"]),
        ("fast", [storage_class("fast")], ["lost+found"]),
        ("fast", [storage_class("fast", fsType="xfs")], []),
        ("not-longhorn", [storage_class("not-longhorn", "nfs.csi.k8s.io")], []),
        ("local-path", [storage_class("local-path", "rancher.io/local-path")], []),
    ],
)
def test_only_ext4_of_longhorn_has_lost_and_found(name, classes, files, tmp_path):
    writes(*classes, claim("first", storageClassName=name))
    assert [file.name for file in (tmp_path / "pvc-first").iterdir()] == files


def test_a_class_of_longhorn_may_come_after_its_claim(tmp_path):
    own = claim("first", storageClassName="fast")
    writes(storage_class("fast"), own, *writes(own))
    assert (tmp_path / "pvc-first/lost+found").stat().st_mode & 0o777 == 0o700


def test_a_claim_without_a_class_gets_longhorn_if_production_has_it(tmp_path):
    (tmp_path / "default").touch()
    unnamed, named = (claim(name, storageClassName="local-path") for name in ("unnamed", "named"))
    named["metadata"]["managedFields"] = [{"fieldsV1": {"f:spec": {"f:storageClassName": {}}}}]
    writes(storage_class("local-path", "rancher.io/local-path"), unnamed, named)
    assert [folder.parent.name for folder in tmp_path.glob("*/lost+found")] == ["pvc-unnamed"]
