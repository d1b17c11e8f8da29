"""Logs in to Vault from the operator's side, and walks through what it stores."""

import contextlib
import glob
import http.client
import json
import os
import re
import ssl
import urllib.parse
from collections.abc import Iterator

from place import Json, Unreadable
from rows import digest

VAULT = "vault"
MOST_FOLDERS = 1000
# By their paths, what is left out of all that Vault can list.
LEFT_OUT = re.compile(
    # Most of sys/ operates the server. Mounts and policies have their own items.
    r"sys/(?!policies/password|quotas/(config|rate-limit)|config/cors)"
    # An identity is also listed by its name. A login makes one again for a user who has none.
    r"|identity/([\w-]+/id$|entity/name/entity_[0-9a-f]{8})"
)
UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")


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
        self.descriptions: dict[str, Json] = {}
        for token in tokens():
            self.token = token
            with contextlib.suppress(PermissionError):
                self.mounts = self.ask("GET", "sys/mounts")
                return
        raise Unreadable("no root token in /safe, ~/.vault-token or VAULT_TOKEN is accepted")

    def ask(self, method: str, path: str, key: str = "data", empty: tuple[int, ...] = (404,), **given: object) -> Json:
        """One key of an answer. `empty` has the statuses that mean that there is nothing."""
        url = f"/v1/{urllib.parse.quote(path)}" + "?help=1" * (key == "openapi")
        self.connection.request(
            method, url, json.dumps(given) if given else None, headers={"X-Vault-Token": self.token}
        )
        response = self.connection.getresponse()
        body = response.read()
        if response.status not in (200, 204, *empty):
            raise (PermissionError if response.status == 403 else Unreadable)(f"{path}: status {response.status}")
        return json.loads(body or "{}").get(key) or {}

    def is_versioned(self, mount: str) -> bool:
        return (self.mounts[mount].get("options") or {}).get("version") == "2"

    def description(self, mount: str) -> Json:
        """What a mount says of its own API, as OpenAPI."""
        if mount not in self.descriptions:
            self.descriptions[mount] = self.ask("GET", mount, "openapi")
        return self.descriptions[mount]

    def paths(self, root: str) -> Iterator[str]:
        folders = [""]
        for folder in folders:
            if len(folders) > MOST_FOLDERS:
                raise Unreadable(f"{root} has more than {MOST_FOLDERS} folders")
            keys = [folder + key for key in self.ask("LIST", root + folder).get("keys", [])]
            folders += [key for key in keys if key.endswith("/")]
            yield from (key for key in keys if not key.endswith("/"))

    def records(self, mount: str) -> Iterator[tuple[str, Json]]:
        """The settings, roles, users and keys of a mount, by its own description of its API.

        Only settings and the entries of lists are read, since reading another path may issue credentials.
        """
        described = self.description(mount).get("paths")
        if described is None:
            raise Unreadable(f"{mount} does not describe its paths")
        methods = {mount + re.sub(r"\{\w+\}", "{}", path).strip("/"): one for path, one in described.items()}
        stored = {path for path, one in methods.items() if "get" in one and "post" in one}
        for path, one in methods.items():
            if "{}" in path or LEFT_OUT.match(path):
                continue
            if path in stored and "config" in path.removeprefix(mount):
                # Some engines refuse to show a setting that was never made.
                yield path, self.ask("GET", path, empty=(400, 404, 500))
            elif any(parameter["name"] == "list" for parameter in one.get("get", {}).get("parameters", [])):
                for entry in sorted({path, path.removesuffix("s")}):
                    if f"{entry}/{{}}" in stored:
                        yield from self.entries(path, entry, has_role_id=f"{entry}/{{}}/role-id" in stored)

    def entries(self, listing: str, folder: str, has_role_id: bool) -> Iterator[tuple[str, Json]]:
        for key in self.paths(f"{listing}/"):
            if LEFT_OUT.match(path := f"{folder}/{key}"):
                continue
            record = self.ask("GET", path) | (self.ask("GET", f"{path}/role-id") if has_role_id else {})
            # An authority that is imported again gets a new id.
            if UUID.fullmatch(key) and (own := record.get("certificate") or record.get("subject_key_id")):
                path, record["id"] = f"{folder}/{digest(own.encode())[:8]}", key
            # These are the time until a password's next rotation, and the users who have logged in.
            record |= {"ttl": None} if "last_vault_rotation" in record else {}
            record |= {"member_entity_ids": None} if record.get("type") == "external" else {}
            yield path, record
