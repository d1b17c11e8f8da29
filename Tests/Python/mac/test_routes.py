"""The VM's reject routes, set by the real `ip` in a network namespace that has no way out."""

from simulated_mac import REPOSITORY, write

LIKE_LIMA = """
ip link add eth0 type veth peer name gateway; ip link set eth0 up; ip link set gateway up
ip address add 192.168.5.15/24 dev eth0; ip route add default via 192.168.5.2
block() { /usr/bin/python3 -B "$ROUTES" "$@"; }
blocked() { { ip -4 route; ip -6 route; } | awk '$1 == "prohibit" { print $2 }'; }
"""


def in_namespace(isolation, script):
    isolation.variables["ROUTES"] = f"{REPOSITORY}/Sources/Mac/guest/routes.py"
    return isolation.call(LIKE_LIMA + script)


def test_networks_of_manifests_and_lists_are_rejected_until_they_are_no_longer_listed(isolation):
    write(
        isolation.folder,
        {
            "infra/drills/a/profile.yml": "production:\n  networks:\n    - 192.168.0.0/16\n    - 2001:db8::/48\n",
            "infra/drills/b/profile.yml": 'production: {networks: "198.51.100.7"}  # one host\n',
            "infra/drills/c/profile.yml": "schema: 4\n",
            "tool/Fixtures/cluster/plays/prod-networks.txt": "# 10.0.0.0/8\n203.0.113.0/24 # office\n",
        },
    )
    script = "block infra tool; blocked; ip route get 192.168.5.2 >/dev/null; echo -; block tool gone; blocked"
    result = in_namespace(isolation, script)
    assert (result.returncode, result.stderr) == (0, "")
    both, later = (set(part.split()) for part in result.stdout.split("-"))
    assert later == {"192.168.1.201", "192.168.1.202", "192.168.1.203", "203.0.113.0/24"}
    assert both == later | {"192.168.0.0/16", "2001:db8::/48", "198.51.100.7"}  # one host


def test_a_manifest_that_cannot_be_read_removes_no_route(isolation):
    write(
        isolation.folder,
        {
            "good/drills/a/profile.yml": "production: {networks: [198.51.100.0/24]}\n",
            "bad/drills/a/profile.yml": "production:\n  networks: [198.51.100.0/24\n",
            "bad/drills/b/profile.yml": "production:\n  networks: [pi1, 203.0.113.1]\n",
        },
    )
    result = in_namespace(isolation, "block good; block bad; blocked")
    assert result.stdout.split() == ["198.51.100.0/24", "203.0.113.1"]
    assert "bad/drills/a/profile.yml: while parsing" in result.stderr
    assert "bad/drills/b/profile.yml:2: `pi1` is not an IPv4 or IPv6 network" in result.stderr


def test_a_network_that_would_cut_the_vm_off_is_refused(isolation):
    write(isolation.folder, {"drills/a/profile.yml": "production:\n  networks: [192.168.5.0/24]\n"})
    result = in_namespace(isolation, "block . || echo $?; blocked")
    assert result.stdout == "2\n"
    assert "drills/a/profile.yml:2: 192.168.5.0/24 holds the VM's own gateway" in result.stderr
