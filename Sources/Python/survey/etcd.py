"""Reads each etcd of a machine through its JSON gateway. A key with a lease expires, and is left out."""

import base64
import http.client
import json
import os
import ssl
from collections.abc import Iterator

from configuration import Configuration
from place import Json, Place, Unreadable
from processes import Process
from rewritten import API
from rows import add_keys

# Kubernetes rewrites these keys all the time. Its own reader asks for what they mean.
KUBERNETES_KEYS = (b"/registry/", b"/registry0")
PAGE = 1000


class Gateway:
    def __init__(self, place: Place, process: Process) -> None:
        """Tries each of its ports, with the server's own certificate if it has one."""
        configured = Configuration(place, process)
        certificate, key = (
            configured.option(name) or configured.variables.get(f"ETCD_{name.upper().replace('-', '_')}", "")
            for name in ("cert-file", "key-file")
        )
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
                    self.page(b"\0", b"\1")
                    return
                except (OSError, http.client.HTTPException, Unreadable) as refusal:
                    error = error if "status" in str(error) else refusal
        raise Unreadable(str(error))

    def page(self, first: bytes, end: bytes) -> Json:
        keys = {"key": base64.b64encode(first).decode(), "range_end": base64.b64encode(end).decode(), "limit": PAGE}
        self.connection.request("POST", "/v3/kv/range", json.dumps(keys))
        response = self.connection.getresponse()
        if response.status != 200:
            raise Unreadable(f"its gateway answers with status {response.status}")
        answer: Json = json.load(response)
        return answer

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


def read(place: Place) -> None:
    for process in place.servers("etcd"):
        database = next((path for path in process.descriptors.values() if path.endswith("/member/snap/db")), None)
        if not database:
            continue
        data = "root" + os.path.dirname(os.path.dirname(database))
        item = place.add_server(process, "etcd{where}", data, isExtra=True)
        if place.servers("kube-apiserver"):
            item["about"]["reader"] = API
            continue
        with place.reading(item, "keyspace"):
            gateway = Gateway(place, process)
            ranges = ((b"\0", KUBERNETES_KEYS[0]), (KUBERNETES_KEYS[1], b"\0"))
            add_keys(place, item, (key for first, end in ranges for key in gateway.keys(first, end)))
