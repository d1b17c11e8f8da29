"""Reads Vault's mounts, policies, roles and settings from the operator's side.

Of the values of secrets, it keeps only digests.
"""

import contextlib
import glob
import http.client
import json
import os
import re
import ssl
import urllib.parse
from collections import Counter
from collections.abc import Iterator
from typing import Any

import plain_values
import policies
from place import Json, Place, Unreadable, label
from rows import digest

VAULT = "vault"
MOST_FOLDERS = MOST_TOKENS = 1000
# By their paths, what is left out of all that Vault can list.
LEFT_OUT = re.compile(
    # Most of sys/ operates the server. Mounts and policies have their own items.
    r"sys/(?!policies/password|quotas/(config|rate-limit)|config/cors)"
    # An identity is also listed by its name. A login makes one again for a user who has none.
    r"|identity/([\w-]+/id$|entity/name/entity_[0-9a-f]{8})"
)
# The fields that are new when the same thing is written again, or that move with time and with each rotation.
PASSING = re.compile(r"id|modify_index|(creation|last_update)_time|(last|next)_\w*rotation\w*|latest_version")
UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
AUDITED_HEADERS = "sys/config/auditing/request-headers"
OF_A_MOUNT = ("config", "options", "description", "local", "seal_wrap")
OF_A_SECRET = ("custom_metadata", "max_versions", "cas_required", "delete_version_after")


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

    def ask(self, method: str, path: str, key: str = "data", empty: tuple[int, ...] = (404,), **given: str) -> Json:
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
        described = self.ask("GET", mount, "openapi").get("paths")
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


def lasting(value: Any, names: dict[str, str]) -> Any:
    """A value with names in place of the ids that Vault has drawn. Vault keeps no order among what has an id."""
    if isinstance(value, dict):
        # Only an alias has Vault's own fields inside a record. Other mappings have what a user has written.
        keys = [key for key in value if "canonical_id" not in value or not PASSING.fullmatch(key)]
        return {key: lasting(value[key], names) for key in keys} or None
    if isinstance(value, list):
        found = [lasting(one, names) for one in value]
        return (found if found == value else sorted(found, key=str)) or None
    return names.get(value, value)


def parts(record: Json, names: dict[str, str]) -> dict[str, str]:
    """The digests of a record's fields. A key may gain versions."""
    fields = {f"setting {name}": lasting(value, names) for name, value in record.items() if not PASSING.fullmatch(name)}
    if isinstance(fields.get("setting keys"), dict):
        fields |= {f"version {number}": key for number, key in fields.pop("setting keys").items()}
    return {name: digest(json.dumps(value, sort_keys=True).encode()) for name, value in fields.items()}


def read_secrets(place: Place, vault: Vault, mount: Json, is_versioned: bool) -> None:
    path = mount["name"]
    for secret in vault.paths(path + ("metadata/" if is_versioned else "")):
        is_known = (f"{VAULT}: secret {path}{secret}", f"mount {path}") in place.earlier
        if not (place.is_first or place.is_for_change or is_known):
            continue
        # Version 2 of the store also lists a secret that is deleted or destroyed, but gives no values for it.
        record = vault.ask("GET", path + "data/" * is_versioned + secret)
        if values := record.get("data") if is_versioned else record:
            own = {f"key {key}": digest(json.dumps(one, sort_keys=True).encode()) for key, one in values.items()}
            if is_versioned and not place.is_for_change:
                metadata = vault.ask("GET", f"{path}metadata/{secret}")
                own |= parts({name: metadata.get(name) for name in OF_A_SECRET}, {})
            place.add_within(mount, "secret", path + secret, parts=own)


def without_own_address(record: Json, vault: Vault) -> Json:
    """An OIDC provider without an issuer shows the address of the active server, which is new for each pod."""
    if issuer := record.get("issuer"):
        for node in vault.ask("GET", "sys/ha-status", empty=(400, 404, 500)).get("nodes") or []:
            if issuer.startswith(f"{node['api_address']}/v1/"):
                return record | {"issuer": issuer.removeprefix(node["api_address"])}
    return record


def read_records(place: Place, vault: Vault, mount: Json, accessors: dict[str, str]) -> dict[str, Json]:
    records = dict(vault.records(mount["name"]))
    if mount["name"] == "sys/":
        records |= {f"sys/audit/{name}": device for name, device in vault.ask("GET", "sys/audit").items()}
        records[AUDITED_HEADERS] = vault.ask("GET", AUDITED_HEADERS).get("headers", {})
    if mount["name"] == "identity/":
        records = {path: without_own_address(record, vault) for path, record in records.items()}
    names = accessors | {record["id"]: path for path, record in records.items() if "id" in record}
    for path, record in records.items():
        if record:
            item = place.add_within(mount, "definition", f"of {path}", parts=parts(record, names), isPeripheral=True)
            if place.is_for_change:
                settings = {f"setting {name}": value for name, value in record.items() if not PASSING.fullmatch(name)}
                plain_values.add(item, plain_values.of_fields(settings))
    return records


def made_tokens(vault: Vault) -> Iterator[tuple[str, list[str]]]:
    """The tokens that somebody has made to keep. One from a login has only the rights of its role."""
    counts: Counter[str] = Counter()
    for accessor in vault.ask("LIST", "auth/token/accessors").get("keys", [])[:MOST_TOKENS]:
        token = vault.ask("POST", "auth/token/lookup-accessor", empty=(400, 403, 404), accessor=accessor)
        if token.get("path", "").startswith("auth/token/") and not 0 < token["creation_ttl"] <= 3600:
            counts[names := ", ".join(token["policies"])] += 1
            yield f"token {counts[names]} with {names}", token["policies"]


def read_rights(place: Place, vault: Vault, rules: dict[str, dict[str, Json]], records: dict[str, Json]) -> None:
    known = {}
    for item in list(place.survey["items"]):
        if item["place"] == VAULT and item["kind"] == "mount" and item["facts"]["type"] != "kv":
            known[item["name"]] = label(item)
        elif item["place"] == VAULT and item["kind"] == "secret":
            mount = item["within"].removeprefix("mount ")
            paths = (item["name"], f"{mount}data/{item['name'].removeprefix(mount)}")
            known |= dict.fromkeys(paths, f"{label(item)} in {item['within']}")
    allowed = {name: list(policies.deeds(own, known)) for name, own in rules.items() if name != "default"}
    allowed["root"] = [("do everything", [f"{VAULT}: server Vault"])]
    holders = {f"login {path}": one.get("token_policies") or one.get("policies") for path, one in records.items()}
    for holder, names in (holders | dict(made_tokens(vault))).items():
        for deed, targets in (deed for name in names or [] for deed in allowed.get(name, [])):
            place.add_right(f"{VAULT}: {holder}", deed, targets)


def read_server(place: Place, vault: Vault, server: str) -> None:
    rules: dict[str, dict[str, Json]] = {}
    records: dict[str, Json] = {}
    for name in vault.ask("LIST", "sys/policies/acl")["keys"]:
        rules[name] = policies.rules(vault.ask("GET", f"sys/policies/acl/{name}").get("policy", ""))
        facts = {"content": digest(json.dumps(rules[name], sort_keys=True).encode())}
        place.add("policy", name, place=VAULT, facts=facts, server=server)
    logins = {f"auth/{path}": mount for path, mount in vault.ask("GET", "sys/auth").items()}
    accessors = {mount["accessor"]: path for path, mount in logins.items()}
    for path, mount in (vault.mounts | logins).items():
        own = parts({name: mount.get(name) for name in OF_A_MOUNT}, {})
        keys: Json = {"facts": {"type": mount["type"]}, "parts": own}
        item = place.add("mount", path, place=VAULT, server=server, **keys)
        if mount["type"] == "kv":
            read_secrets(place, vault, item, is_versioned=(mount.get("options") or {}).get("version") == "2")
        with place.reading(item, "definition"):
            records |= read_records(place, vault, item, accessors)
    read_rights(place, vault, rules, records)


def read(place: Place) -> None:
    if address := os.environ.get("VAULT_ADDR") or os.environ.get("BAO_ADDR") or place.request.get("vault"):
        item = place.add("server", "Vault", place=VAULT, isPeripheral=True)
        with place.reading(item, "mount", "policy", "secret", "definition"):
            read_server(place, vault := Vault(address), label(item))
            if vault.ask("LIST", "sys/namespaces", empty=(403, 404)).get("keys"):
                item["doubt"] = "only its root namespace was read"
