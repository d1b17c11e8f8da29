"""With iptables, nft and ipset, in the machine's own network, which has only the loopback."""

import itertools

import generator
import pytest

DOCKER = """iptables -N DOCKER; iptables -N DOCKER-USER; iptables -A DOCKER-USER -j RETURN
    iptables -A FORWARD -j DOCKER-USER; iptables -A FORWARD -i docker0 -j ACCEPT
    iptables -A DOCKER -d 172.18.0.2 -j ACCEPT
    iptables -t nat -A POSTROUTING -s 172.18.0.2 -d 172.18.0.2 -p tcp --dport 5432 -j MASQUERADE
"""
OWN = """iptables -P INPUT DROP; iptables -A INPUT -s 192.0.2.1 -j DROP; iptables -A INPUT -p tcp -j ACCEPT
    iptables -I DOCKER-USER -o docker0 -p udp -j DROP
    iptables -N empty; iptables -A OUTPUT -j empty; iptables -A OUTPUT -j DOCKER-USER
    nft 'add chain ip nat own { type nat hook output priority 5; }; add rule ip nat own tcp dport 80 redirect to 81'
    nft 'add table inet own; add set inet own banned { type ipv4_addr; flags timeout; }'
    nft 'add element inet own banned { 192.0.2.1, 192.0.2.2, 192.0.2.3, 192.0.2.4 timeout 1h }'
"""
INPUT, DOCKER_USER = "chain INPUT of ip filter", "chain DOCKER-USER of ip filter"


@pytest.mark.parametrize(
    "change, lost",
    [
        ("iptables -F DOCKER; iptables -F FORWARD; nft flush chain ip nat POSTROUTING", []),
        ("iptables -I INPUT 2 -p udp -j ACCEPT; iptables -A INPUT -p tcp -j ACCEPT", []),
        ("nft 'delete element inet own banned { 192.0.2.4 }; add element inet own banned { 192.0.2.0 }'", []),
        ("iptables -P INPUT ACCEPT", ["1 rows", INPUT]),
        ("iptables -I INPUT -j ACCEPT", ["3 rows", INPUT]),
        ("iptables -D INPUT 1; iptables -A INPUT -s 192.0.2.1 -j DROP", [INPUT]),
        ("iptables -F DOCKER-USER", ["1 rows", DOCKER_USER]),
        ("iptables -D DOCKER-USER 1; iptables -A DOCKER-USER -o docker0 -p udp -j DROP", ["1 rows", DOCKER_USER]),
        ("iptables -D OUTPUT -j DOCKER-USER", ["1 rows", "chain OUTPUT of ip filter"]),
        ("iptables -A empty -j ACCEPT", ["chain empty of ip filter"]),
        ("nft flush chain ip nat own", ["1 rows", "chain own of ip nat"]),
        ("nft 'delete element inet own banned { 192.0.2.3 }'", ["1 rows", "set banned of inet own"]),
    ],
)
def test_the_administrator_s_rules_must_stay_in_their_order(machine, change, lost):
    machine.run(DOCKER + OWN)
    assert sum(machine.losses(change, "firewall").values(), []) == lost


SOURCES, PORTS = [f"127.0.1.{number}" for number in range(1, 7)], range(7001, 7007)
# Sends one datagram from each source to each port, and prints where it has arrived.
PROBE = f"""import contextlib, socket, sys
def bound(*address):
    one = socket.socket(socket.AF_INET6 if ":" in address[0] else socket.AF_INET, socket.SOCK_DGRAM)
    one.bind(address)
    one.setblocking(False)
    return one
for target, sources in ("127.0.0.1", {SOURCES}), ("::1", ["::1"]):
    servers = {{port: bound(target, port) for port in {PORTS}}}
    for source, port in ((source, port) for source in sources for port in servers):
        with contextlib.suppress(OSError), bound(source, port + int(sys.argv[1])) as client:
            client.sendto(b"a", (target, port))
        arrived = None
        for number, server in servers.items():
            with contextlib.suppress(BlockingIOError):
                arrived = server.recv(1) and number
        print(source, port, arrived)
"""
EMPTY = "nft flush ruleset; iptables-legacy -F; until ipset destroy; do sleep 0.05; done\n"


class Firewall(generator.Subject):
    """The oracle reads no rule: it sends packets."""

    readers = ("firewall",)
    # Most changes of a rule stop no packet, and each attempt costs a reading.
    damages_per_round = 5
    offsets = itertools.cycle(range(10, 50000, 10))

    def start(self):
        self.machine.run("cat >/tmp/probe.py", PROBE)

    def fill(self, random):
        def rule(has_source=True):
            source = random.choice(["", f"-s {random.choice(SOURCES)}", "-m set --match-set own src"]) * has_source
            comment = random.choice(["", "", "-m comment --comment 'not for DOCKER or KUBE-'"])
            verdict = random.choice(["ACCEPT", "DROP", "DROP", "RETURN"] if source or not has_source else ["ACCEPT"])
            return f"{source} -p udp --dport {random.choice(PORTS)} {comment} -j {verdict}"

        chains = [("iptables", "INPUT"), ("iptables", "own"), ("iptables", "DOCKER-USER")]
        chains += [("iptables -t raw", "OUTPUT"), ("iptables-legacy", "INPUT"), ("ip6tables", "INPUT")]
        self.rules = [(program, chain, rule("6" not in program)) for program, chain in chains for _ in range(3)]
        self.members, self.ports = random.sample(SOURCES, 4), random.sample(PORTS, 4)
        members, ports = self.members, self.ports
        native = f"""table inet own {{
            set banned {{ type ipv4_addr . inet_service; elements = {{ {", ".join(self.pairs())} }}; }}
            map ports {{ type inet_service : verdict; elements = {{ {ports[0]} : jump inner }}; }}
            chain inner {{ ip saddr {members[1]} accept; ip saddr {{ {members[1]}, {members[2]} }} drop; }}
            chain input {{ type filter hook input priority 5; ip saddr . udp dport @banned counter drop
                udp dport vmap @ports; }}
        }}
        table ip nat {{ chain own {{ type nat hook output priority -100
            udp dport {ports[1]} redirect to {ports[2]}; }}; }}
        """
        script = f"""{EMPTY} ipset create own hash:ip; ipset add own {members[0]}; ipset add own {members[3]}
            iptables-legacy -P INPUT ACCEPT; iptables -N own; iptables -N DOCKER-USER
            iptables -A INPUT -j own; iptables -A INPUT -j DOCKER-USER
            ip6tables -P INPUT {random.choice(["ACCEPT", "DROP"])}
            {"; ".join(f"{program} -A {chain} {rule}" for program, chain, rule in self.rules)}; nft -f -"""
        self.machine.run(script, native)

    def pairs(self):
        return [f"{member} . {port}" for member, port in zip(self.members, self.ports, strict=True)]

    def restore(self, random):
        self.machine.run(f"""cd /tmp; ipset save >sets; nft list table inet own >nft; nft list table ip nat >>nft
            for one in iptables ip6tables iptables-legacy; do $one-save {random.choice(["", "-c"])} >$one; done
            {EMPTY} ipset restore <sets
            for one in iptables ip6tables iptables-legacy; do $one-restore <$one; done; nft -f nft""")

    def damages(self, random):
        for program, chain, rule in self.rules:
            delete = f"{program} -D {chain} {rule}"
            yield from (delete, f"{delete}; {program} -I {chain} {rule}", f"{delete}; {program} -A {chain} {rule}")
        for program, chain, _ in random.sample(self.rules, 2):
            yield from (f"{program} -F {chain}", f"{program} -I {chain} -j ACCEPT")
        yield from (f"iptables -D INPUT -j {chain}" for chain in ("own", "DOCKER-USER"))
        yield from (f"ipset del own {self.members[index]}" for index in (0, 3))
        yield from (f"nft delete element inet own banned {{ {pair} }}" for pair in self.pairs())
        yield from (f"nft flush {one}" for one in ("map inet own ports", "chain inet own inner", "chain ip nat own"))
        yield from (f"ip6tables -P {policy}" for policy in ("INPUT ACCEPT", "INPUT DROP", "OUTPUT DROP"))
        yield from ("nft 'add table inet own { flags dormant; }'", "nft insert rule inet own input accept")
        yield "nft add rule inet own inner drop"

    def oracle(self):
        # The kernel would treat a packet from a port that it has just seen as it did then.
        return self.machine.run(f"python3 -IS /tmp/probe.py {next(self.offsets)}").splitlines()


def test_generated(generate):
    generate(Firewall)
