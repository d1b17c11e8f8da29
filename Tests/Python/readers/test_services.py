"""Cron, ports, and the names of pods. Units and containers need a lab, and Tests/Labs has those."""


def test_cron_jobs_and_ports(machine):
    machine.run("mkdir /etc/cron.d; printf '0 4 * * * root dump\n0 5 * * * root copy\n' >/etc/cron.d/backup")
    machine.serve("exec socat TCP-LISTEN:8080,fork -", until="ss -lnt | grep 8080")
    damage = "sed -i '1s/^/#/' /etc/cron.d/backup; pkill -x socat; while ss -lnt | grep 8080; do :; done"
    assert machine.losses(damage, "cron", "ports") == {"crontab /etc/cron.d/backup": ["1 rows"], "port 8080": ["all"]}


def start_pod(machine, number):
    """A server with the mount and the folder of logs by which the kubelet's pods are known."""
    uid = f"{number:032}"
    hosts, client = f"/run/pods/{uid}/etc-hosts", f"etcdctl --endpoints 127.0.0.1:{number}000"
    machine.run(f"mkdir -p /var/log/pods/shop_db-{number}_{uid}; install -D /etc/hosts {hosts}")
    urls = f"--{{listen,advertise}}-client-urls=http://127.0.0.1:{number}000 --listen-peer-urls=http://127.0.0.1:{number}001"
    server = f"mount --bind {hosts} /etc/hosts; echo $$ >/run/{number}; exec etcd --data-dir /srv/{number} {urls}"
    machine.serve(f"exec unshare --mount bash -ec '{server}'", until=f"{client} put a b")


def test_a_pod_with_the_next_number_takes_the_place_of_the_one_that_is_gone(machine):
    start_pod(machine, 1)
    start_pod(machine, 2)
    before = machine.read("etcd")
    machine.run("kill -9 $(cat /run/2); while ss -lnt | grep :2000; do :; done")
    assert "server etcd in pod shop/db-2" in before.lost_in(machine.read("etcd"))
    start_pod(machine, 4)
    assert before.lost_in(machine.read("etcd")) == {}
