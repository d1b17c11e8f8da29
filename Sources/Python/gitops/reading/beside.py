"""What the Applications and the OpenTofu roots use beside the cluster: PostgreSQL, buckets, and the rest of the LAN."""

import ipaddress
import re
from collections.abc import Iterator
from typing import Any

from ..hcl import Block
from ..kube import Object, dig, mappings
from .tree import Application

HOST = r"[a-z0-9][a-z0-9.-]*[a-z0-9]"
BUCKET = r"[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]"
POSTGRES = [
    rf"postgres(?:ql)?://(?:\S*@)?({HOST})",
    rf"(?<![\w.$-])({HOST}):5432\b",
    rf"(?i:\b(?:PGHOST|\w*(?:POSTGRES|PG)\w*_HOST))=({HOST})$",
    # The lines of pgbouncer.ini, and libpq's own form.
    rf"(?:^[\w*-]+ *= *|(?:dbname|port|user)=\S+ )host=({HOST})",
    rf"\b(?:psql|pg_dump|pg_dumpall|pg_restore)\b.* (?:-h ?|--host[= ])({HOST})",
]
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


def is_address(host: str) -> bool:
    return bool(re.fullmatch(r"[0-9.]+", host))


def is_lan(text: str) -> bool:
    try:
        address = ipaddress.ip_address(text)
    except ValueError:
        return False
    return any(address in network for network in LAN) and not any(address in network for network in INSIDE)


class Surroundings:
    def __init__(self, applications: list[Application], everything: list[Application], roots: list[Block]) -> None:
        self.applications, self.roots = applications, roots
        self.texts = {one.name: text_of(one) for one in applications}
        objects = [item for one in everything for item in one.rendered.objects]
        self.namespaces = {one.namespace for one in everything} | {
            dig(item, "metadata", "namespace") for item in objects
        }

    def is_outside(self, host: str) -> bool:
        """Whether a host is outside the cluster."""
        if is_address(host):
            return is_lan(host)
        labels = host.split(".")
        return len(labels) > 1 and "svc" not in labels and labels[-1] not in self.namespaces

    def postgres_hosts(self) -> list[str]:
        defaults = {
            f"var.{one.labels[0]}": one.text("default") for one in self.roots if one.kind == "variable" and one.labels
        }
        hosts: list[str | None] = []
        for block in self.roots:
            if block.kind == "provider" and block.labels == ["postgresql"]:
                variable = re.search(r"\bhost\s*=\s*(var\.[\w-]+)", block.body)
                hosts.append(defaults.get(variable[1]) if variable else block.text("host"))
        text = "\n".join([*self.texts.values(), *(block.body for block in self.roots)])
        hosts += [host for pattern in POSTGRES for host in re.findall(pattern, text, re.M)]
        for item in (item for one in self.applications for item in one.rendered.objects):
            if item.get("kind") in ("Endpoints", "EndpointSlice", "Service") and has_port(item, 5432):
                hosts += re.findall(rf"^(?:ip|externalName|)=({HOST})$", "\n".join(lines(item)), re.M)
        return sorted({host for host in hosts if host and re.fullmatch(HOST, host) and self.is_outside(host)})

    def buckets(self) -> tuple[list[str], list[str]]:
        """Their URLs, and the Applications that use S3 in a way that does not show both endpoint and bucket."""
        urls, unclear = set(), []
        for name, text in self.texts.items():
            found = list(buckets_in(text))
            urls |= {url for url in found if self.is_outside(re.split("[:/]+", url)[1])}
            if not found and re.search(r"\bs3:|AWS_ACCESS_KEY_ID", text):
                unclear.append(name)
        return sorted(urls), unclear

    def addresses(self) -> dict[str, list[str]]:
        """The single addresses of the LAN, with the Applications that name each. A range is usually an allow list."""
        users: dict[str, list[str]] = {}
        for name, text in self.texts.items():
            for address in sorted(
                set(filter(is_lan, re.findall(r"(?<![\w.])\d+(?:\.\d+){3}(?![\w.]|/\d\d?\b)", text)))
            ):
                users.setdefault(address, []).append(name)
        return users


def has_port(item: Object, port: int) -> bool:
    return any(part.get("port") == port for part in mappings(item))


def buckets_in(text: str) -> Iterator[str]:
    server = rf"(?:https?://)?{HOST}(?::\d+)?"

    def url(endpoint: str, bucket: str) -> str:
        return f"{'' if '://' in endpoint else 'https://'}{endpoint}/{bucket}"

    # restic's form has both.
    yield from (url(*found) for found in re.findall(rf"\bs3:(?!//)({server})/({BUCKET})", text))
    endpoints = set(re.findall(rf"(?i:endpoint(?:[-_]?url)?(?:_s3)?|s3_?url)[= ][\"']?({server})/?(?![\w/])", text))
    endpoints = {one for one in endpoints if "." in one or ":" in one}
    names = set(re.findall(rf"\bs3://({BUCKET})", text))
    if not endpoints and names and not re.search("(?i)endpoint", text):
        regions = re.findall(r"AWS_(?:DEFAULT_)?REGION=([a-z0-9-]+)$", text, re.M)
        endpoints = {"s3.amazonaws.com", *(f"s3.{region}.amazonaws.com" for region in regions)}
    names |= set(re.findall(rf"(?i:bucket(?:_?name)?)=({BUCKET})$", text, re.M))
    yield from (url(endpoint, name) for endpoint in endpoints for name in names)
