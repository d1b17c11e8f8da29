"""Reaches the API server of a cluster, wherever a kubeconfig is at hand."""

import contextlib
import http.client
import json
import os
import shutil
import socket
import subprocess
import tempfile
from collections.abc import Iterator
from typing import Any

Json = dict[str, Any]


class NotFound(ConnectionError):
    """The cluster has no such kind or object."""


def find_kubectl() -> list[str]:
    own = os.environ.get("KUBECONFIG", "~/.kube/config").split(":")[0]
    for config in map(os.path.expanduser, (own, "/etc/rancher/k3s/k3s.yaml", "/etc/kubernetes/admin.conf")):
        for program in (["kubectl"], ["k3s", "kubectl"]):
            if os.path.exists(config) and shutil.which(program[0]):
                return [*program, f"--kubeconfig={config}"]
    return []


class Api:
    """The API server behind `kubectl proxy`, which logs in as the kubeconfig says, and is one process for all kinds."""

    def __init__(self, path: str) -> None:
        self.path = path
        self.connection = http.client.HTTPConnection("localhost")

    def get(self, url: str, body: Json | None = None) -> Json:
        connection = self.connection
        try:
            if connection.sock is None:
                connection.sock = socket.socket(socket.AF_UNIX)
                connection.sock.settimeout(20)
                connection.sock.connect(self.path)
            headers = {"Accept": "application/json", "Content-Type": "application/json"}
            connection.request("POST" if body else "GET", url, json.dumps(body) if body else None, headers)
            response = connection.getresponse()
            if response.status not in (200, 201):
                error = NotFound if response.status == 404 else ConnectionError
                raise error(f"kubectl gets no answer for {url}: status {response.status}")
            answer: Json = json.load(response)
            return answer
        except Exception:
            connection.close()
            raise


@contextlib.contextmanager
def connected(kubectl: list[str]) -> Iterator[Api]:
    with tempfile.TemporaryDirectory(dir="/dev/shm") as folder:
        command = ["timeout", "600", *kubectl, "proxy", f"--unix-socket={folder}/api"]
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as proxy:
            try:
                said = "kubectl has ended"
                for said in proxy.stdout or ():
                    if said.startswith("Starting to serve"):
                        yield Api(f"{folder}/api")
                        return
                raise ConnectionError(said.strip())
            finally:
                proxy.terminate()
