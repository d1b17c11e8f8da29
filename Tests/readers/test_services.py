"""Cron, ports, the firewall, and Kubernetes. Units and containers need a lab, and Tests/verdicts has those."""

import json


def test_cron_jobs_and_ports(machine):
    machine.run("mkdir /etc/cron.d; printf '0 4 * * * root dump\n0 5 * * * root copy\n' >/etc/cron.d/backup")
    machine.serve("exec socat TCP-LISTEN:8080 -", until="ss -lnt | grep 8080")
    damage = "sed -i '1s/^/#/' /etc/cron.d/backup; kill $(pgrep -x socat); while ss -lnt | grep 8080; do :; done"
    assert machine.losses(damage, "cron", "ports") == {"crontab /etc/cron.d/backup": ["1 rows"], "port 8080": ["all"]}


def test_a_firewall_that_is_left_off(machine):
    machine.run("""iptables -P INPUT DROP; iptables -A INPUT -i lo -j ACCEPT
        iptables -N DOCKER; iptables -A DOCKER -j RETURN
        iptables -t nat -A POSTROUTING -s 172.18.0.2 -d 172.18.0.2 -p tcp --dport 5432 -j MASQUERADE
        nft 'add table inet own; add chain inet own input; add rule inet own input ip ttl 1 drop'""")
    harmless = "iptables -F DOCKER; iptables -t nat -F; iptables -A INPUT -p tcp -j ACCEPT"
    assert machine.losses(harmless, "firewall") == {}
    assert machine.losses("iptables -P INPUT ACCEPT; nft flush table inet own", "firewall") == {
        "firewall iptables": ["1 rows"],
        "firewall nftables": ["1 rows"],
    }


def objects(balancer, automated, keys):
    def item(kind, name, **more):
        return {"kind": kind, "metadata": {"namespace": "shop", "name": name}} | more

    return json.dumps(
        {
            "items": [
                item("DaemonSet", f"svclb-web-{balancer}", spec={}, status={"numberReady": 1}),
                item("Application", "root", spec={"source": {}, "syncPolicy": {"automated": automated}}),
                item("Secret", "login", data=dict.fromkeys(keys, balancer)),
            ]
        }
    )


def test_kubernetes_with_a_stand_in_for_kubectl(machine):
    machine.run(
        "mkdir /root/.kube; touch /root/.kube/config; install /dev/stdin /usr/local/kubectl", "#!/bin/sh\ncat /tmp/a"
    )
    machine.run("cat >/tmp/a", objects("0a1b2c3d", {"selfHeal": True}, ["user", "password"]))
    assert machine.losses(f"echo '{objects('4e5f6a7b', None, ['user'])}' >/tmp/a", "kubernetes") == {
        "application shop/root": ["heals itself", "syncs automatically"],
        "secret shop/login": ["has key password"],
    }
