"""Requests to the Kubernetes API. A save makes dozens, and each start of kubectl takes a tenth of a second."""

import base64
import http.client
import json
import os
import re
import ssl
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

Object = dict[str, Any]
NODE = "10.77.0.1"


class Failure(Exception):
    """An error whose text is meant for the user."""


class Missing(Failure):
    """The object or its kind does not exist."""


class Conflict(Failure):
    """The object has changed since it was read."""


def dig(value: Any, *keys: str) -> Any:
    """The value below some keys, or None."""
    for key in keys:
        value = value.get(key) if isinstance(value, dict) else None
    return value


def mappings(value: Any) -> Iterator[Object]:
    """All mappings in a value, at any depth."""
    if isinstance(value, dict):
        yield value
        value = list(value.values())
    if isinstance(value, list):
        for item in value:
            yield from mappings(item)


def plural(kind: str) -> str:
    name = re.sub(r"(?<![aeiou])y$", "ie", kind.lower())
    return name + ("es" if name.endswith(("s", "x", "ch")) else "s")


def path(version: str, kind: str, namespace: str | None = None) -> str:
    """The API's path of a kind."""
    inside = f"/namespaces/{namespace}" if namespace else ""
    return f"/{'apis' if '/' in version else 'api'}/{version}{inside}/{plural(kind)}"


def path_of(item: Object) -> str:
    return f"{path(item['apiVersion'], item['kind'], item['metadata'].get('namespace'))}/{item['metadata']['name']}"


def name_of(item: Object) -> str:
    return "{namespace}/{name}".format(**item["metadata"])


def new(version: str, kind: str, name: str, **fields: Any) -> Object:
    """An object; its name may begin with a namespace and a slash."""
    namespace, _, name = name.rpartition("/")
    metadata = {"name": name} | ({"namespace": namespace} if namespace else {}) | fields.pop("metadata", {})
    return {"apiVersion": version, "kind": kind, "metadata": metadata, **fields}


def secret(name: str, values: dict[str, str], **metadata: Any) -> Object:
    data = {key: base64.b64encode(value.encode()).decode() for key, value in values.items()}
    return new("v1", "Secret", name, metadata=metadata, data=data)


def eventually(what: str, condition: Callable[[], Any], seconds: float = 600) -> None:
    deadline, seen = time.monotonic() + seconds, "not yet"
    while time.monotonic() < deadline:
        try:
            if condition():
                return
        except Failure as error:
            seen = str(error)
        time.sleep(0.1)
    raise Failure(f"waited {seconds} s until {what}; last seen: {seen}")


class Kube:
    """One connection, as the user of the lab's kubeconfig."""

    def __init__(self, timeout: float | None = 60) -> None:
        found = re.findall(r"([\w-]+)-data: (\S+)", Path(os.environ["KUBECONFIG"]).read_text())
        keys = {name: base64.b64decode(value).decode() for name, value in found}
        self.authority = keys["certificate-authority"]
        context = ssl.create_default_context(cadata=self.authority)
        with tempfile.NamedTemporaryFile("w") as file:
            print(keys["client-certificate"], keys["client-key"], sep="", file=file, flush=True)
            context.load_cert_chain(file.name)
        self.connection = http.client.HTTPSConnection(NODE, 6443, context=context, timeout=timeout)

    def request(self, method: str, url: str, body: Any = None, content: str = "json") -> Any:
        try:
            headers = {"Content-Type": f"application/{content}"}
            self.connection.request(method, url, body and json.dumps(body, default=str), headers)
            response = self.connection.getresponse()
            text = response.read().decode()
        except (OSError, http.client.HTTPException) as error:
            self.connection.close()
            raise Failure(f"Kubernetes does not answer: {error}") from None
        answer = json.loads(text) if response.getheader("Content-Type") == "application/json" else text
        if response.status >= 400:
            raise {404: Missing, 409: Conflict}.get(response.status, Failure)(dig(answer, "message") or text)
        return answer

    def all(self, version: str, kind: str, namespace: str | None = None) -> list[Object]:
        """The objects of a kind; none if the cluster does not have that kind."""
        try:
            items = self.request("GET", path(version, kind, namespace))["items"]
        except Missing:
            return []
        return [{"apiVersion": version, "kind": kind, **item} for item in items]

    def find(self, item: Object) -> Object | None:
        """An object as the cluster has it now."""
        try:
            return dict(self.request("GET", path_of(item)))
        except Missing:
            return None

    def apply(self, item: Object) -> None:
        self.request("PATCH", f"{path_of(item)}?fieldManager=drillctl&force=true", item, "apply-patch+yaml")

    def patch(self, item: Object, change: Object, part: str = "") -> None:
        """Changes an object, unless it is gone by now."""
        try:
            self.request("PATCH", path_of(item) + part, change, "merge-patch+json")
        except Missing:
            pass

    def delete(self, url: str) -> None:
        try:
            self.request("DELETE", url)
        except Missing:
            pass

    def watch(self, version: str, kind: str, with_deleted: bool = False) -> Iterator[Object]:
        """Each object of a kind, and again whenever it changes."""
        self.connection.request("GET", path(version, kind) + "?watch=1&resourceVersion=0")
        for line in self.connection.getresponse():
            event = json.loads(line)
            if event["type"] in ("ADDED", "MODIFIED") or with_deleted and event["type"] == "DELETED":
                yield event["object"]
