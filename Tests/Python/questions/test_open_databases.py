"""A pod's database is known by the place where it is stored."""

import shlex

import pytest

FILL = "python3 -c 'import sqlite3, sys; sqlite3.connect(sys.argv[1]).execute(\"CREATE TABLE links (id)\")'"
REQUEST = {"step": "insiders", "place": "box", "views": {"box": '{"logs": {}, "uses": []}'}, "files": []}


def ask_pod(machine, uid, point, database, **more):
    """Starts a pod that has a database of its claim open, and asks its machine."""
    home = f"/var/lib/kubelet/pods/{uid}"
    claim = f"{home}/volumes/kubernetes.io~csi/pv/mount"
    machine.run(f"mount -m --bind /run/disk {claim}; mkdir -p /var/log/pods/shop_app_{uid}; touch {home}/etc-hosts")
    script = f"""mount --bind {home}/etc-hosts /etc/hosts; mount -m --bind {claim} {point}
        exec 4<>{point}/{database}; echo $$ >/run/{uid}; exec sleep 600"""
    machine.serve(f"exec unshare --mount sh -ec {shlex.quote(script)}", until=f"test -s /run/{uid}")
    reply = machine.step(REQUEST | more)
    machine.run(f"kill $(cat /run/{uid}); umount {claim}")
    return reply


@pytest.mark.parametrize(("database", "name"), [("app.db", "/srv/data/app.db"), ("new.db", "/srv/store/new.db")])
def test_a_database_keeps_its_name_when_its_mount_moves(machine, database, name):
    machine.run(f"mount -m -t tmpfs tmpfs /run/disk; {FILL} /run/disk/app.db; {FILL} /run/disk/new.db")
    chosen = ask_pod(machine, "a" * 32, "/srv/data", "app.db")["chosen"]
    answers = ask_pod(machine, "b" * 32, "/srv/store", database, chosen=chosen)["answers"]
    assert [one["grants"] for one in answers if one["kind"] == "database"] == [[name]]
