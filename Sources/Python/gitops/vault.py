"""Talks to the lab's Vault, and gives it what no OpenTofu root does: logins for pods, policies and stand-ins."""

import http.client
import json
import posixpath
from pathlib import Path
from typing import Any
from urllib.parse import quote

from .kube import NODE, Failure, Kube, Object, dig, eventually
from .project import LAB, Project, run

ADDRESS = (NODE, 8200)


def keys() -> Object:
    return dict(json.loads(Path("/safe/cluster-keys.json").read_text()))


def root_token() -> str:
    return str(keys()["root_token"])


def leave_key(is_wanted: bool) -> None:
    """Gives Vault's unit the key with which it unseals itself at each start, or takes it away."""
    command = "install -m 600 /dev/stdin" if is_wanted else "rm -f"
    key = json.dumps({"key": keys()["unseal_keys_b64"][0]})
    run("ssh", "pi1", f"sudo {command} /etc/gitops/unseal.json", input=key)


def cleaned(path: str) -> str:
    """Vault redirects a path with a slash too many, and its clients follow."""
    return posixpath.normpath(path.strip("/"))


def request(path: str, body: Object | None = None, token: str | None = None) -> Any:
    connection = http.client.HTTPConnection(*ADDRESS, timeout=30)
    try:
        headers = {"X-Vault-Token": root_token() if token is None else token}
        url = f"/v1/{quote(cleaned(path), safe='/?=&')}"
        connection.request("GET" if body is None else "POST", url, json.dumps(body), headers)
        response = connection.getresponse()
        answer = json.loads(response.read() or "{}")
    except (OSError, http.client.HTTPException) as error:
        raise Failure(f"Vault does not answer: {error}") from None
    if response.status >= 400:
        words = " ".join(" ".join(answer.get("errors") or []).split()).removeprefix("1 error occurred: * ")
        raise Failure(f"Vault, {path}: {words or response.reason}")
    return answer


def account_token(kube: Kube, namespace: str, account: str, **spec: Any) -> str:
    url = f"/api/v1/namespaces/{namespace}/serviceaccounts/{account}/token"
    return str(kube.request("POST", url, {"spec": spec})["status"]["token"])


def policies(project: Project) -> dict[str, str]:
    """Those in the folders that are no OpenTofu root, by name."""
    folders = [LAB / name for name in project.applied if not any((LAB / name).glob("*.tf"))]
    return {file.stem: file.read_text() for folder in folders for file in folder.glob("*.hcl")}


def enable_logins() -> None:
    if "kubernetes/" not in request("sys/auth")["data"]:
        request("sys/auth/kubernetes", {"type": "kubernetes"})


def connect_to_cluster(kube: Kube) -> None:
    """The user's own settings name production's cluster."""
    reviewer = account_token(kube, "kube-system", "vault", expirationSeconds=3650 * 86400)
    cluster = {"kubernetes_host": f"https://{NODE}:6443", "kubernetes_ca_cert": kube.authority}
    for mount, method in request("sys/auth")["data"].items():
        if method["type"] == "kubernetes":
            request(f"auth/{mount}config", cluster | {"disable_local_ca_jwt": True, "token_reviewer_jwt": reviewer})


def put(place: str, values: Object, may_mount: bool) -> None:
    """Writes a stand-in. Without `may_mount`, that waits until a root has made its mount."""
    mount, _, name = place.partition("/")
    if f"{mount}/" not in request("sys/mounts")["data"]:
        if not may_mount:
            return
        request(f"sys/mounts/{mount}", {"type": "kv", "options": {"version": "2"}})
    if dig(request("sys/mounts"), "data", f"{mount}/", "options", "version") != "2":
        request(place, values)
    else:
        # A new mount refuses writes for a moment.
        eventually(f"Vault takes {place}", lambda: request(f"{mount}/data/{name}", {"data": values}), 20)
