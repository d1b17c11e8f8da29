"""Which clients some lists of allowed addresses let in, however they are spelt."""

from collections.abc import Iterable
from ipaddress import ip_network
from typing import Any

# A network of IPv4 or of IPv6.
Network = Any

ALL_OF_IPV4 = "0.0.0.0/0"
EVERYONE = [ALL_OF_IPV4, "::/0"]
# By the version of IP, the shortest prefix that one company gets. A wider network has strangers.
OF_ONE_COMPANY = {4: 16, 6: 32}


def networks(texts: Iterable[str]) -> list[Network]:
    return [ip_network(text.strip(), strict=False) for text in texts]


def passing_all(lists: Iterable[list[str]]) -> list[str]:
    """The networks that each of some lists lets in."""
    passing = networks(EVERYONE)
    for allowed in map(networks, lists):
        pairs = ((one, other) for one in passing for other in allowed if one.overlaps(other))
        passing = [max(pair, key=lambda one: one.prefixlen) for pair in pairs]
    return list(map(str, passing))


def without(own: list[Network], others: list[Network]) -> list[Network]:
    for other in others:
        around = [one for one in own if one.version == other.version and other.subnet_of(one)]
        own = [one for one in own if not one.overlaps(other)]
        own += [part for one in around for part in one.address_exclude(other)]
    return own


def newly_admitted(before: list[str], now: list[str]) -> list[str]:
    """The entries that let in somebody who was refused. A list that was open to all of IPv4 has guarded nothing."""
    if not without(networks([ALL_OF_IPV4]), networks(before)):
        return []
    return [entry for entry in now if without(networks([entry]), networks(before))]


def admits_strangers(before: list[str], now: list[str]) -> bool:
    """Whether more public addresses are newly let in than one company has."""
    new = [one for one in without(networks(now), networks(before)) if not is_private(one)]
    return any(
        sum(one.num_addresses for one in new if one.version == version) > 2 ** ({4: 32, 6: 128}[version] - prefix)
        for version, prefix in OF_ONE_COMPANY.items()
    )


def is_private(network: Network) -> bool:
    """Python calls `0.0.0.0/0` private, since both its ends are. Shared addresses, as a VPN has, count too."""
    return network.prefixlen >= 7 and not any(network[index].is_global for index in (0, network.num_addresses // 2, -1))
