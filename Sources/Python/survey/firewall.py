"""Reads the rules of a machine's firewall, without those that a container runtime or fail2ban keeps up to date."""

import re
import shutil
import zlib
from collections.abc import Iterator

from place import Place
from rows import packed

GENERATED = re.compile(
    r"KUBE-|kube-proxy|DOCKER|docker0|br-[0-9a-f]{12}|CNI-|(?i:flannel|cilium|netavark)|cali-|f2b-"
    # With such a rule a container reaches its own port. It has no name, and its address changes with each start.
    r"|(?:-s|saddr) (\S+) (?:-d|ip6? daddr) \1 "
)
# iptables keeps its own rules in these tables.
OF_IPTABLES = re.compile(r"table ip6? (filter|nat|mangle|raw|security) ")


def of_iptables(text: str) -> Iterator[str]:
    """Docker sets the policy of FORWARD only if it was the first to switch forwarding on."""
    table = ""
    for line in text.splitlines():
        table = line if line.startswith("*") else table
        if line.startswith("-A ") or re.match(r":(INPUT|OUTPUT) DROP", line):
            yield table + " " + re.sub(r" \[\d+:\d+\]$", "", line)


def of_nftables(text: str) -> Iterator[str]:
    table = chain = ""
    for line in map(str.strip, text.splitlines()):
        if line.startswith("table "):
            table = line
        elif re.match(r"(chain|set|map|flowtable) \S+ \{$", line):
            chain = line
        elif chain.startswith("chain") and line not in ("", "}") and not line.startswith("#"):
            yield f"{table} {chain} {line}"


def read(place: Place) -> None:
    found = {}
    for name in ("iptables", "ip6tables"):
        if shutil.which(f"{name}-save"):
            found[name] = list(of_iptables(place.ask(f"{name}-save")))
    if shutil.which("nft"):
        rules = of_nftables(place.ask("nft", "--stateless", "list", "ruleset"))
        has_iptables = any(found.values())
        found["nftables"] = [rule for rule in rules if not (has_iptables and OF_IPTABLES.match(rule))]
    for name, all_rules in found.items():
        own = [zlib.crc32(rule.encode()) for rule in all_rules if not GENERATED.search(rule)]
        if own or not place.is_first:
            place.add("firewall", name, isExtra=True, count=len(own), rows=packed(own))
