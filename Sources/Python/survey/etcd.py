"""Reads each etcd of a machine through its JSON gateway. A key with a lease expires, and is left out."""

import base64
import contextlib
import http.client
import json
import os
import re
import ssl
from collections.abc import Iterator

from configuration import Configuration
from place import Json, Place, Unreadable
from processes import Process
from rewritten import API
from rows import add_keys, definition

# Kubernetes rewrites these keys all the time. Its own reader asks for what they mean.
KUBERNETES_KEYS = (b"/registry/", b"/registry0")
KUBERNETES_SIGN = b"/registry/namespaces/kube-system"
PAGE = 1000


class Gateway:
    def __init__(self, place: Place, process: Process) -> None:
        """Tries each of its ports, with the server's own certificate if it has one."""
        configured = Configuration(place, process)
        certificate, key = (
            configured.option(name) or configured.variables.get(f"ETCD_{name.upper().replace('-', '_')}", "")
            for name in ("cert-file", "key-file")
        )
        self.headers: dict[str, str] = {}
        error: Exception = Unreadable("it does not listen")
        # Clients usually have the lower port, and peers the higher one.
        for address in sorted(process.addresses(), key=lambda one: one[1] if isinstance(one, tuple) else 0):
            for has_tls in (True, False) if certificate else (False,):
                try:
                    self.connection = http.client.HTTPConnection("localhost")
                    self.connection.auto_open = False
                    self.connection.sock = process.connect(address)
                    if has_tls:
                        # It is known by its process, and not by its certificate.
                        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
                        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
                        context.load_cert_chain(*(f"/proc/{process.pid}/root{file}" for file in (certificate, key)))
                        self.connection.sock = context.wrap_socket(self.connection.sock)
                    self.log_in(configured.values("ETCD_ROOT_PASSWORD"))
                    return
                except (OSError, http.client.HTTPException, Unreadable) as refusal:
                    error = error if "status" in str(error) else refusal
        raise Unreadable(str(error))

    def log_in(self, passwords: list[str]) -> None:
        for password in passwords:
            # It refuses any password while logins are switched off.
            with contextlib.suppress(Unreadable):
                self.headers["Authorization"] = self.ask("auth/authenticate", name="root", password=password)["token"]
        self.page(b"\0", b"\1")

    def ask(self, path: str, **question: str | int) -> Json:
        self.connection.request("POST", f"/v3/{path}", json.dumps(question), self.headers)
        response = self.connection.getresponse()
        body = response.read()
        if response.status != 200:
            raise Unreadable(f"its gateway answers with status {response.status}")
        answer: Json = json.loads(body)
        return answer

    def page(self, first: bytes, end: bytes) -> Json:
        key, range_end = (base64.b64encode(one).decode() for one in (first, end))
        return self.ask("kv/range", key=key, range_end=range_end, limit=PAGE)

    def access(self) -> Iterator[str]:
        """Its users and roles, as states. It does not show passwords."""
        yield from ["asks for a login"] * bool(self.headers)
        for user in self.ask("auth/user/list").get("users", []):
            yield f"has user {user}"
            for role in self.ask("auth/user/get", name=user).get("roles", []):
                yield f"grants role {role} to {user}"
        for role in self.ask("auth/role/list").get("roles", []):
            yield f"has role {role}"
            for one in self.ask("auth/role/get", role=role).get("perm", []):
                keys = definition([one.get("key"), one.get("range_end")])[:8]
                for right in re.findall("READ|WRITE", one.get("permType", "READ")):
                    yield f"lets role {role} {right.lower()} a range of keys (checksum {keys})"

    def keys(self, first: bytes, end: bytes) -> Iterator[tuple[bytes, list[bytes]]]:
        while True:
            page = self.page(first, end)
            for one in page.get("kvs", []):
                key = base64.b64decode(one["key"])
                first = key + b"\0"
                if "lease" not in one:
                    yield key, [one.get("value", "").encode()]
            if not page.get("more"):
                return


def ports(process: Process) -> list[int]:
    return sorted(address[1] for address in process.addresses() if isinstance(address, tuple))


def is_of_kubernetes(place: Place, process: Process) -> bool:
    """Whether an API server of this machine keeps its objects there. An app's etcd may run beside it."""
    return any(
        int(port) in ports(process)
        for api in place.servers("kube-apiserver")
        if process.shares("net", api.pid)
        for port in re.findall(r":(\d+)/?(?:,|$)", Configuration(place, api).option("etcd-servers"))
    )


def read(place: Place) -> None:
    homes = set()
    for process in sorted(place.servers("etcd"), key=ports):
        database = next((path for path in process.descriptors.values() if path.endswith("/member/snap/db")), None)
        if not database:
            continue
        data = "root" + os.path.dirname(os.path.dirname(database))
        on_port = "".join(f" on port {port}" for port in ports(process)[:1] if place.home(process) in homes)
        homes.add(place.home(process))
        item = place.add_server(process, "etcd{where}" + on_port, data, isPeripheral=True)
        if is_of_kubernetes(place, process):
            item["about"]["reader"] = API
            continue
        with place.reading(item, "keyspace"):
            gateway = Gateway(place, process)
            item["states"] += gateway.access()
            ranges = [(b"\0", b"\0")]
            if gateway.page(KUBERNETES_SIGN, b"").get("kvs"):
                ranges = [(b"\0", KUBERNETES_KEYS[0]), (KUBERNETES_KEYS[1], b"\0")]
            add_keys(place, item, (key for first, end in ranges for key in gateway.keys(first, end)))
