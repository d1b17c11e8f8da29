"""What the Applications use in the LAN, beside the cluster."""

import ipaddress
import re
from collections.abc import Iterator
from typing import Any

from .tree import Application

LAN = [ipaddress.ip_network(network) for network in ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16")]
#: The usual networks of pods and Services, and the sandbox's own.
INSIDE = [ipaddress.ip_network(net) for net in ("10.42.0.0/15", "10.96.0.0/12", "10.244.0.0/16", "10.77.0.0/24")]


def lines(value: Any, key: str = "") -> Iterator[str]:
    """All texts in a value. One with a name is `NAME=TEXT` too, and the words of a command are one line."""
    if isinstance(value, dict):
        if isinstance(value.get("name"), str) and "value" in value:
            yield from lines(value["value"], value["name"])
        if str(value.get("port")) == "5432" and isinstance(value.get("host"), str):
            yield f"{value['host']}:5432"
        for name, item in value.items():
            yield from lines(item, str(name))
    elif isinstance(value, list):
        yield " ".join(item for item in value if isinstance(item, str))
        for item in value:
            yield from lines(item)
    elif isinstance(value, str):
        yield from [value, f"{key}={value}"]


def text_of(application: Application) -> str:
    """With each `$NAME` filled in that a variable of the Application explains."""
    text = "\n".join(lines([application.rendered.objects, application.rendered.values]))
    known = dict(re.findall(r"^(\w+)=([^\s$]+)$", text, re.M))
    return re.sub(r"\$[({]?(\w+)[)}]?", lambda match: known.get(match[1], match[0]), text)


def is_lan(text: str) -> bool:
    try:
        address = ipaddress.ip_address(text)
    except ValueError:
        return False
    return any(address in network for network in LAN) and not any(address in network for network in INSIDE)


def addresses(applications: list[Application]) -> dict[str, list[str]]:
    """The single addresses of the LAN, with the Applications that name each. A range is usually an allow list."""
    users: dict[str, list[str]] = {}
    for one in applications:
        found = re.findall(r"(?<![\w.])\d+(?:\.\d+){3}(?![\w.]|/\d\d?\b)", text_of(one))
        for address in sorted(set(filter(is_lan, found))):
            users.setdefault(address, []).append(one.name)
    return users
