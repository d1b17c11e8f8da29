"""Reads the rules of a machine's firewall, without those that a container runtime or fail2ban keeps up to date."""

import contextlib
import re
import shutil
import zlib
from collections import defaultdict

from place import Place, Unreadable
from rows import digest, packed

# The rules of each chain in their order, or the members of a set, by names such as `chain INPUT of ip filter`.
Lists = dict[str, list[str]]

# How these programs begin the names of their chains, sets and tables. Docker leaves DOCKER-USER to the administrator.
NAMES = r"(KUBE-|kube-(proxy|router)|DOCKER(?!-USER)|docker-|CNI-|(?i:flannel|cilium|netavark)|cali[-:\d]|f2b-)"
GENERATED = re.compile(
    rf"\w+ (\S+ of \w+ )?{NAMES}|.* (-[jg]|jump|goto|--match-set) {NAMES}"
    r"|.*comment \"?(flanneld|cilium:|cali:|KUBE-)"
    # Docker also has rules for its bridges in the system's chains.
    r"|chain (FORWARD|POSTROUTING|PREROUTING) .*(docker0|br-ID|DOCKER-USER$)"
    r"|chain DOCKER-USER [^:]*: (-j RETURN|counter return)$"
    # With such a rule a container reaches its own port. It has no name, and its address changes with each start.
    r"|.*(?:-s|saddr) (?P<own>\S+) (?:-d|ip6? daddr) (?P=own) "
)
# A rule that decides on every packet.
FINAL = re.compile(
    r"(-m comment --comment (\"[^\"]*\"|\S+) )?-j (ACCEPT|DROP|RETURN|REJECT.*)"
    r"|(counter )?(accept|drop|return|reject)( comment .*)?"
)
# What a chain of the system does without any rule.
DEFAULT = re.compile(r"chain (INPUT|OUTPUT|FORWARD|(PRE|POST)ROUTING) [^:]*: (-j ACCEPT|type .* policy accept;)")
BRIDGE = re.compile(r"br-[0-9a-f]{12}")


def of_iptables(text: str, family: str) -> Lists:
    """A chain's policy is its last rule."""
    found: Lists = {}
    table, policies = "", {}
    for line in text.splitlines():
        if line.startswith("*"):
            table = f"{family} {line[1:]}"
        elif line.startswith(":"):
            chain, policy, *_ = line[1:].split()
            found[f"chain {chain} of {table}"] = []
            policies[f"chain {chain} of {table}"] = policy
        elif line.startswith("-A "):
            chain, _, rule = line[3:].partition(" ")
            found[f"chain {chain} of {table}"].append(rule)
    for name, policy in policies.items():
        found[name] += [f"-j {policy}"] * (policy != "-")
    return found


def of_nftables(text: str) -> Lists:
    found: Lists = defaultdict(list)
    for table, content in re.findall(r"(?ms)^table ([^\n]+?) \{(.*?)^\}", text):
        if re.search(r"(?m)^\tflags .*dormant", content):
            continue
        for name, body in re.findall(r"(?ms)^\t(\w[^\n]*) \{$(.*?)^\t\}", content):
            own = found[f"{name} of {table}"]
            for line in map(str.strip, re.sub(r",\n\s*", ", ", body).splitlines()):
                if not line.startswith("elements = "):
                    own += [line] * (line != "" and not line.startswith("#"))
                # The traffic fills a dynamic set, and a member with a timeout goes by itself.
                elif not re.search(r"(?m)^\s*(flags .*dynamic|timeout )", body):
                    own += [one for one in line[len("elements = { ") : -2].split(", ") if " timeout " not in one]
    return found


def of_ipset(text: str) -> Lists:
    found: Lists = defaultdict(list)
    for name, member in re.findall(r"(?m)^add (\S+) (.*)", text):
        if not re.search(r" timeout [1-9]", member):
            found[f"set {name}"].append(re.sub(r" packets \d+ bytes \d+", "", member))
    return found


def in_force(name: str, rules: list[str]) -> list[str]:
    """The administrator's rules that a packet can reach, each once."""
    end = next((index for index, rule in enumerate(rules) if FINAL.fullmatch(rule)), len(rules))
    reached = dict.fromkeys(BRIDGE.sub("br-ID", rule) for rule in rules[: end + 1])
    return [rule for rule in reached if not GENERATED.match(f"{name}: {rule}")]


def add(place: Place, program: str, lists: Lists) -> None:
    """Each rule is a row. Each list is a part: its old rules in today's order, and how it ends."""
    earlier = place.earlier.get((f"{place.name}: firewall {program}", ""), {}).get("about", {})
    rows, about = [], {}
    for name, rules in lists.items():
        own = in_force(name, rules if name.startswith("chain ") else sorted(rules))
        sums = {zlib.crc32(f"{name} {rule}".encode()): rule for rule in own}
        rows += (written := [one for one, rule in sums.items() if not DEFAULT.fullmatch(f"{name}: {rule}")])
        # Outside the filter, a chain of the system is there only once some program has used its table.
        if written or (re.search(r" of ip6? filter$", name) and not GENERATED.match(name)):
            old = set(map(int, earlier[name].split())) if name in earlier else set(sums)
            about[name] = " ".join(str(one) for one, rule in sums.items() if one in old or FINAL.fullmatch(rule))
    if rows or not place.is_first:
        parts = {name: digest(order.encode()) for name, order in about.items()}
        place.add("firewall", program, isPeripheral=True, count=len(rows), rows=packed(rows), parts=parts, about=about)


def has_legacy_tables(family: str) -> bool:
    with contextlib.suppress(OSError), open(f"/proc/net/{family}_tables_names") as names:
        return bool(names.read())
    return False


def read(place: Place) -> None:
    native = of_nftables(place.ask("nft", "--stateless", "list", "ruleset")) if shutil.which("nft") else None
    is_incomplete = False
    for family in ("ip", "ip6"):
        if not shutil.which(f"{family}tables-nft-save"):
            continue
        text = place.ask(f"{family}tables-nft-save")
        chains = of_iptables(text, family)
        # nft shows these chains too, but not all of their conditions. Only nft shows the others.
        native = native and {name: rules for name, rules in native.items() if name not in chains}
        is_incomplete |= native is None and bool(re.search(r"(?m)^# .*incompatible", text))
        chains = {f"chain {name} of {family} filter": ["-j ACCEPT"] for name in ("INPUT", "OUTPUT", "FORWARD")} | chains
        if has_legacy_tables(family):
            chains |= of_iptables(place.ask(f"{family}tables-legacy-save"), f"legacy_{family}")
        # Docker sets the policy of FORWARD only if it was the first to switch forwarding on.
        for name in chains if shutil.which("dockerd") else ():
            if name.startswith("chain FORWARD "):
                del chains[name][-1:]
        add(place, f"{family}tables", chains)
    if native is not None:
        add(place, "nftables", native)
    if shutil.which("ipset"):
        with place.reading("ipset", "firewall"):
            add(place, "ipset", of_ipset(place.ask("ipset", "save")))
    if is_incomplete:
        raise Unreadable("it has rules that only nft can show, and nft is not installed")
