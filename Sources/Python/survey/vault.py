"""Reads Vault's mounts, policies and secret paths from the operator's side. It never asks for a secret's value."""

import contextlib
import glob
import hashlib
import http.client
import json
import os
import re
import ssl
import urllib.parse
from collections.abc import Iterator

from place import Json, Place, Unreadable

VAULT = "vault"
MOST_FOLDERS = 1000


def tokens() -> Iterator[str]:
    """The root tokens that plays have left in the secret store, and then the operator's own."""
    for path in sorted(glob.glob("/safe/*") + glob.glob("/safe/*/*")) + [os.path.expanduser("~/.vault-token")]:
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


def read(place: Place) -> None:
    if not (address := os.environ.get("VAULT_ADDR") or os.environ.get("BAO_ADDR") or place.request.get("vault")):
        return
    vault = Vault(address)
    for name in vault.ask("LIST", "sys/policies/acl")["keys"]:
        rules = vault.ask("GET", f"sys/policies/acl/{name}").get("policy", "")
        digest = hashlib.sha256(" ".join(rules.split()).encode()).hexdigest()[:16]
        place.add("policy", name, place=VAULT, facts={"content": digest})
    logins = {f"auth/{path}": mount for path, mount in vault.ask("GET", "sys/auth").items()}
    for path, mount in (vault.mounts | logins).items():
        item = place.add("mount", path, place=VAULT, facts={"type": mount["type"]})
        if mount["type"] == "kv":
            is_versioned = (mount.get("options") or {}).get("version") == "2"
            for secret in vault.paths(path + ("metadata/" if is_versioned else "")):
                place.add_within(item, "secret", path + secret)
