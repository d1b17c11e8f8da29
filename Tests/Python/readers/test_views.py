"""What a pod sees of its claim, with the mounts that the kubelet would make."""

import shlex

import pytest

CLAIMS = {"shop/data": {"volume": "pv", "path": "", "node": "", "uid": "first"}}
HIDDEN = {"volume of claim shop/data": ["use by shop/app"]}
UNSURE = {"volume of claim shop/data": ["not seen"]}
WHOLE = "mount --bind $claim /srv/data"


def survey_pod(machine, uid, script):
    """Starts a pod whose script has its claim at `$claim`, and surveys it."""
    home = f"/var/lib/kubelet/pods/{uid}"
    claim = f"{home}/volumes/kubernetes.io~csi/pv/mount"
    machine.run(f"mount -m --bind /run/disk {claim}; mkdir -p {home}/containers/app; touch {home}/containers/app/log")
    script = f"""mount -t tmpfs tmpfs /srv; mkdir /srv/data /srv/store; touch -d 2020-01-01 /srv/data /srv/log
        claim={claim}; cd /
        mount --bind {home}/containers/app/log /srv/log; {script}
        for other in $(grep -o '/var/lib/kubelet/[^ ]*/mount' /proc/self/mounts) /run/disk; do umount $other; done
        touch /run/{uid}; exec sleep 600"""
    machine.serve(f"exec unshare --mount bash -ec {shlex.quote(script)}", until=f"test -e /run/{uid}")
    earlier = machine.first.answer["views"].values() if machine.first else []
    mounts = [mount for view in earlier for mount in view["mounts"] if mount["source"]]
    reading = machine.read("claims", "mounts", claims=CLAIMS, earlierMounts=mounts)
    assert reading.unread == []
    container = {"id": f"{uid}/app", "place": "kubernetes", "workload": "shop/app", "name": "app", "image": "app:1"}
    reading.answer["containers"] = [container]
    return reading


@pytest.fixture
def disk(machine):
    machine.run("mount -m -t tmpfs tmpfs /run/disk; mkdir /run/disk/{'old scans',new}; echo a >'/run/disk/old scans/1'")


@pytest.mark.usefixtures("disk")
@pytest.mark.parametrize(
    ("script", "losses"),
    [
        (WHOLE, {}),
        ("mount --bind $claim/new /srv/data", HIDDEN),
        ("mount -t tmpfs tmpfs /srv/data", HIDDEN),
        (f"{WHOLE}; mount -t tmpfs tmpfs '/srv/data/old scans'", HIDDEN),
        (f"{WHOLE}; mount -t tmpfs tmpfs /srv/data/new", {}),
        ("mount -m --bind $claim/old* '/srv/data/old scans'", {}),
        ("mount --bind $claim /srv/store", HIDDEN),
        ("mount --bind $claim /srv/store; export FILES=file:///srv/store", UNSURE),
        ("mount --bind $claim /srv/store; rmdir /srv/data; ln -s store /srv/data", {}),
        ("mount --bind $claim /srv/store; echo 'files: /srv/store' >/srv/log", UNSURE),
        ("mount --bind $claim /srv/store; export FILE=/srv/store; sleep 0.1; mkdir '/srv/data/old scans'", HIDDEN),
    ],
)
def test_a_new_pod_must_see_the_files_of_the_old_one(machine, script, losses):
    before = survey_pod(machine, "a" * 32, WHOLE)
    assert before.lost_in(survey_pod(machine, "b" * 32, script)) == losses


@pytest.mark.usefixtures("disk")
@pytest.mark.parametrize("setting", ["export FILES=file://{}", "echo '  files: {}' >/srv/log", "echo {} >/srv/log"])
def test_a_mount_may_move_with_the_setting_that_has_named_it(machine, setting):
    before = survey_pod(machine, "a" * 32, f"{WHOLE}; {setting.format('/srv/data')}")
    after = survey_pod(machine, "b" * 32, f"mount --bind $claim /srv/store; {setting.format('/srv/store')}")
    assert before.lost_in(after) == {}


@pytest.mark.usefixtures("disk")
def test_a_pod_keeps_a_folder_that_a_restore_has_replaced(machine):
    before = survey_pod(machine, "a" * 32, "mount --bind $claim/old* /srv/data")
    machine.run("cd /run/disk; cp -a 'old scans' copy; rm -r 'old scans'; mv copy 'old scans'")
    after = machine.read("claims", "mounts", claims=CLAIMS)
    after.answer["containers"] = before.answer["containers"]
    assert before.lost_in(after) == HIDDEN


@pytest.mark.usefixtures("disk")
def test_of_its_settings_only_paths_are_kept(machine):
    reading = survey_pod(machine, "a" * 32, f"{WHOLE}; export FILES=/srv/data/files KEY=/hunter2 WORD=hunter2")
    (view,) = reading.answer["views"].values()
    assert ["/srv/data/files"] in view["settings"].values() and "hunter2" not in str(view)
