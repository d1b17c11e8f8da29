"""Reads Vault's mounts, policies, roles and settings from the operator's side.

Of the values of secrets, it keeps only digests.
"""

import json
import os
import re
from typing import Any

import plain_values
import policies
import vault_rights
from place import Json, Place, label
from rows import digest
from vault_client import VAULT, Vault

# The fields that are new when the same thing is written again, or that move with time and with each rotation.
PASSING = re.compile(r"id|modify_index|(creation|last_update)_time|(last|next)_\w*rotation\w*|latest_version")
AUDITED_HEADERS = "sys/config/auditing/request-headers"
OF_A_MOUNT = ("config", "options", "description", "local", "seal_wrap")
OF_A_SECRET = ("custom_metadata", "max_versions", "cas_required", "delete_version_after")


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


def read_secrets(place: Place, vault: Vault, mount: Json) -> None:
    path = mount["name"]
    is_versioned = vault.is_versioned(path)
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
            read_secrets(place, vault, item)
        with place.reading(item, "definition"):
            records |= read_records(place, vault, item, accessors)
    vault_rights.report(place, vault, rules, records)


def read(place: Place) -> None:
    if address := os.environ.get("VAULT_ADDR") or os.environ.get("BAO_ADDR") or place.request.get("vault"):
        item = place.add("server", "Vault", place=VAULT, isPeripheral=True)
        with place.reading(item, "mount", "policy", "secret", "definition"):
            read_server(place, vault := Vault(address), label(item))
            if vault.ask("LIST", "sys/namespaces", empty=(403, 404)).get("keys"):
                item["doubt"] = "only its root namespace was read"
