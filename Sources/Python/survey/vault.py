"""Reads Vault's mounts, policies and secret paths from the operator's side. It never asks for a secret's value."""

import contextlib
import glob
import http.client
import json
import os
import re
import ssl
import time
import urllib.parse
from collections.abc import Iterator

from place import Json, Place, Unreadable, label
from rows import digest

VAULT = "vault"
MOST_FOLDERS = 1000


def tokens() -> Iterator[str]:
    """The root tokens that plays have left in the secret store or in a hidden folder, and then the operator's own."""
    home = glob.escape(os.path.expanduser("~"))
    patterns = ["/safe/**", f"{home}/.*/*.json", f"{home}/.vault-token"]
    for path in (path for one in patterns for path in sorted(glob.glob(one, recursive=True, include_hidden=True))):
        with contextlib.suppress(OSError, UnicodeError), open(path) as file:
            text = file.read(1 << 16)
            if found := re.search(r'(?i)root[_ ]token"?: *"?([\w.-]+)', text):
                yield found[1]
            elif re.search(r"root.token$|/\.vault-token$", path):
                yield text.strip()
    yield from filter(None, [os.environ.get("VAULT_TOKEN")])


class Vault:
    def __init__(self, address: str) -> None:
        url = urllib.parse.urlsplit(address)
        self.connection = http.client.HTTPConnection(url.netloc, timeout=15)
        if url.scheme == "https":
            trust = ssl.create_default_context(cafile=os.environ.get("VAULT_CACERT"))
            # Vault's own client accepts the home-made authorities that this flag refuses.
            trust.verify_flags &= ~ssl.VERIFY_X509_STRICT
            self.connection = http.client.HTTPSConnection(url.netloc, timeout=15, context=trust)
        for token in tokens():
            self.token = token
            with contextlib.suppress(PermissionError):
                self.mounts = self.ask("GET", "sys/mounts")
                return
        raise Unreadable("no root token in /safe, ~/.vault-token or VAULT_TOKEN is accepted")

    def ask(self, method: str, path: str) -> Json:
        self.connection.request(method, f"/v1/{urllib.parse.quote(path)}", headers={"X-Vault-Token": self.token})
        response = self.connection.getresponse()
        body = response.read()
        if response.status not in (200, 404):
            raise (PermissionError if response.status == 403 else Unreadable)(f"{path}: status {response.status}")
        return json.loads(body).get("data") or {}

    def paths(self, root: str) -> Iterator[str]:
        folders = [""]
        for folder in folders:
            if len(folders) > MOST_FOLDERS:
                raise Unreadable(f"{root} has more than {MOST_FOLDERS} folders")
            keys = [folder + key for key in self.ask("LIST", root + folder).get("keys", [])]
            folders += [key for key in keys if key.endswith("/")]
            yield from (key for key in keys if not key.endswith("/"))


def has_value(vault: Vault, metadata: str) -> bool:
    """Version 2 of the store also lists a secret that is deleted or destroyed."""
    found = vault.ask("GET", metadata)
    newest = found.get("versions", {}).get(str(found.get("current_version")))
    # A time of deletion may be only planned.
    now = time.strftime("%Y-%m-%dT%H:%M:%S~", time.gmtime())
    return bool(newest) and not newest["destroyed"] and not "" < newest["deletion_time"] < now


def read_server(place: Place, vault: Vault, server: str) -> None:
    for name in vault.ask("LIST", "sys/policies/acl")["keys"]:
        rules = vault.ask("GET", f"sys/policies/acl/{name}").get("policy", "")
        facts = {"content": digest(" ".join(rules.split()).encode())}
        place.add("policy", name, place=VAULT, facts=facts, server=server)
    logins = {f"auth/{path}": mount for path, mount in vault.ask("GET", "sys/auth").items()}
    for path, mount in (vault.mounts | logins).items():
        item = place.add("mount", path, place=VAULT, facts={"type": mount["type"]}, server=server)
        if mount["type"] == "kv":
            is_versioned = (mount.get("options") or {}).get("version") == "2"
            for secret in vault.paths(path + ("metadata/" if is_versioned else "")):
                is_compared = place.is_first or (f"{VAULT}: secret {path}{secret}", f"mount {path}") in place.earlier
                if is_compared and (not is_versioned or has_value(vault, f"{path}metadata/{secret}")):
                    place.add_within(item, "secret", path + secret)


def read(place: Place) -> None:
    if address := os.environ.get("VAULT_ADDR") or os.environ.get("BAO_ADDR") or place.request.get("vault"):
        item = place.add("server", "Vault", place=VAULT, isExtra=True)
        with place.reading(item, "mount", "policy", "secret"):
            read_server(place, Vault(address), label(item))
