"""The rules of layouts.toml, on files that are shaped like those of each program."""

import pytest

SERVER = "/var/lib/rancher/k3s/server"
# `authorities` makes what the datastore keeps, and `issue` what k3s makes of that when it starts.
K3S = f"""mkdir -p {SERVER}/{{tls/etcd,tls/temporary-certs,cred}} /etc/rancher/{{k3s,node}}; cd {SERVER}/tls
key() {{ openssl ecparam -name prime256v1 -genkey -noout -out $1.key; }}
sign() {{ key $1; openssl req -config /dev/null -x509 -key $1.key -out $1.crt -subj "${{@:2}}"; }}
leaf() {{ sign $1 /CN=$2 -CA $3.crt -CAkey $3.key; cat $3.crt >>$1.crt; }}
authorities() {{ for name in client-ca server-ca etcd/peer-ca; do sign $name /CN=k3s; done; key service; }}
issue() {{
    leaf client-admin system:admin client-ca; leaf serving-kube-apiserver kube-apiserver server-ca
    leaf etcd/peer-server-client etcd-peer etcd/peer-ca; key serving-kubelet
    sign temporary-certs/apiserver-loopback-client__ /CN=loopback; openssl rand -hex 9 >dynamic-cert.json
    printf '    %s-data: %s\n' certificate-authority $(base64 -w0 server-ca.crt) \
        client-certificate $(base64 -w0 client-admin.crt) client-key $(base64 -w0 client-admin.key) |
        tee ../cred/admin.kubeconfig >/etc/rancher/k3s/k3s.yaml
}}
"""


def losses(machine, damage):
    return machine.losses(damage, "files", installed=["/usr"])


def write(*paths):
    return "".join(f"mkdir -p $(dirname {path}); echo $SRANDOM >{path}\n" for path in paths)


def test_only_gitea_s_queue_is_made_again(machine):
    machine.run(write("/srv/app/queues/common/order", "/srv/app/queues/own/CURRENT", "/srv/app/queues/own/LOCK"))
    assert losses(machine, "cd /srv/app/queues; rm -r common/order own") == {
        "file /srv/app/queues/common/order": ["all"],
        "folder /srv/app/queues/own": ["all"],
    }


@pytest.mark.parametrize("disk", ["/mnt/longhorn", "/mnt/org/disk"])
def test_a_longhorn_replica_may_be_replaced_and_other_files_on_its_disk_must_stay(machine, disk):
    def replica(suffix):
        return write(f"{disk}/longhorn-disk.cfg", f"{disk}/replicas/pvc-1-{suffix}/volume-head-000.img")

    machine.run(replica("0a1b2c3d") + write(f"{disk}/notes", "/srv/art/replicas/vase"))
    assert losses(machine, f"rm -r {disk}/replicas/*; {replica('4e5f6a7b')}") == {}
    lost = losses(machine, f"rm {disk}/notes /srv/art/replicas/vase")
    assert lost == {f"file {disk}/notes": ["all"], "file /srv/art/replicas/vase": ["all"]}


@pytest.mark.parametrize("home", ["/etc/iscsi", "/var/lib/iscsi"])
def test_a_longhorn_volume_may_be_detached_and_another_iscsi_target_must_stay(machine, home):
    target = "iqn.2019-10.io.longhorn:pvc-1"
    attach = write(f"{home}/nodes/{target}/10.42.0.9,3260,1/default", f"{home}/send_targets/10.42.0.9,3260/st_config")
    machine.run(attach + write(f"{home}/iscsid.conf"))
    assert losses(machine, f"rm -r {home}/nodes {home}/send_targets") == {}
    machine.run(attach + write(f"{home}/nodes/iqn.nas/default", f"{home}/nodes/iqn.tape/default"))
    lost = losses(machine, f"cd {home}; rm -r nodes/{target} nodes/iqn.nas iscsid.conf")
    assert lost == {f"folder {home}/nodes/iqn.nas": ["all"], f"file {home}/iscsid.conf": ["all"]}


@pytest.fixture
def k3s(machine):
    machine.run(f"""{K3S} authorities; issue; openssl rand -hex 16 >/etc/rancher/node/password
        printf 'token,%s\n' node server >../cred/passwd""")
    return machine


@pytest.mark.parametrize("recovery", ["issue", "openssl rand -hex 16 >/etc/rancher/node/password"])
def test_k3s_may_make_its_credentials_again(k3s, recovery):
    assert losses(k3s, K3S + recovery) == {}


def test_k3s_must_keep_its_authorities_its_token_and_the_names_in_its_certificates(k3s):
    def lost_by(damage):
        return {name.rpartition("/")[2] for name in losses(k3s, K3S + damage)}

    kept = {"client-ca.crt", "client-ca.key", "server-ca.key", "peer-ca.key", "service.key", "client-admin.crt"}
    assert lost_by("authorities; issue") >= kept | {"k3s.yaml"}
    damage = "leaf client-admin guest client-ca; sed -i s/token/other/ ../cred/passwd"
    emptied = "truncate -s 0 serving-kubelet.key /etc/rancher/node/password"
    assert lost_by(f"{damage}; {emptied}") == {"client-admin.crt", "passwd", "serving-kubelet.key", "password"}


@pytest.mark.parametrize("reader", ["files", "claims"])
def test_the_lock_of_an_installer_must_stay_and_that_of_a_process_need_not(machine, reader):
    machine.run("mkdir /srv/erp; cd /srv/erp; touch install.lock; echo 1 >cron.lock")
    claims = {"erp/documents": {"volume": "pv", "path": "/srv/erp", "node": ""}}
    (name,) = machine.losses("rm /srv/erp/*", reader, claims=claims, installed=["/usr"])
    assert name.endswith("install.lock") and machine.first[name]["isPeripheral"]


def test_a_restore_may_leave_its_command_among_the_settings_of_postgresql(machine):
    path = "/srv/pg/postgresql.auto.conf"
    machine.run(f"mkdir /srv/pg; echo 'work_mem = 8MB' >{path}")
    assert losses(machine, f"printf '\n# Restored\nrestore_command = cp\n' >>{path}") == {}
    assert losses(machine, f"sed -i s/8/4/ {path}") == {f"file {path}": ["content"]}
