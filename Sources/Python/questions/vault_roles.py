"""Asks Vault what each role may do with the secrets and paths that exist. No secret's value is read."""

import functools
import json
import os
import re
from collections.abc import Iterator
from typing import NamedTuple

from asking import Asking, Json
from place import Unreadable
from vault import Vault

PARAMETER = re.compile(r"\{\w+\}")
EVERYTHING = ["create", "delete", "list", "read", "sudo", "update"]
POLICY_FIELDS = {"token_policies", "policies", "allowed_policies"}
# The path of a rule, in HCL or in JSON.
RULE = re.compile(r'"/?((?:sys|auth)/[^"\s]*)"\s*:?\s*\{')
# These give no right over others: they need the token, the lease or the login that they are about.
OF_ITS_OWN = re.compile(
    r"auth/token/(create|(lookup|renew|revoke)(-self)?)|auth/.+/login(/.*)?|sys/(leases/)?(lookup|renew|revoke)(/.*)?"
    r"|sys/(capabilities-self|control-group/request|internal/ui/resultant-acl|wrapping/.*|tools/.*)"
)


class Path(NamedTuple):
    name: str
    # Reading any other path gives only settings or metadata.
    gives_secret: bool = False


def post(vault: Vault, path: str, body: Json) -> Json:
    vault.connection.request("POST", f"/v1/{path}", json.dumps(body), {"X-Vault-Token": vault.token})
    response = vault.connection.getresponse()
    answer: Json = json.load(response)
    if response.status != 200:
        raise Unreadable(f"{path}: status {response.status}")
    return answer


def secrets_of(vault: Vault, mount: str, is_versioned: bool, ours: list[str]) -> Iterator[Path]:
    parts = ["data/", "metadata/", "delete/", "destroy/"] if is_versioned else [""]
    for secret in vault.paths(mount + "metadata/" * is_versioned):
        if not f"{mount}{secret}".startswith(tuple(ours)):
            yield from (Path(mount + part + secret, gives_secret=part in ("data/", "")) for part in parts)


def paths_of_engine(vault: Vault, mount: str) -> Iterator[Path]:
    """Its records, and what is done with them by name, such as `database/creds/erp` for `database/roles/erp`."""
    records = [path for path, record in vault.records(mount) if record]
    yield from map(Path, records)
    names = {path.rpartition("/")[2] for path in records if re.search(r"(roles?|keys)/[^/]+$", path)}
    for template, methods in vault.ask("GET", mount, "openapi")["paths"].items():
        before, *after = PARAMETER.split(template.strip("/"))
        # What can be deleted is a record itself.
        if after == [""] and "delete" not in methods:
            yield from (Path(mount + before + name, gives_secret="get" in methods) for name in names)


def powers(vault: Vault, policies: list[str]) -> list[str]:
    """What the policies name under `sys/` and `auth/`. Vault takes a pattern for one of the paths that it matches."""
    texts = (vault.ask("GET", f"sys/policies/acl/{name}").get("policy", "") for name in policies if name != "root")
    named = {"sys/*", "auth/*", *(path for text in texts for path in RULE.findall(text))}
    return sorted(path for path in named if not OF_ITS_OWN.fullmatch(path))


def existing_paths(vault: Vault, policies: list[str], ours: list[str]) -> Iterator[Path]:
    yield from (Path(f"sys/policies/acl/{name}") for name in policies)
    for mount, about in vault.mounts.items():
        if about["type"] == "kv":
            yield from secrets_of(vault, mount, (about.get("options") or {}).get("version") == "2", ours)
        elif mount not in ("sys/", "identity/", "cubbyhole/"):
            yield from paths_of_engine(vault, mount)


def roles(vault: Vault) -> Iterator[tuple[str, Json]]:
    """Each role, user, entity and group, with its record."""
    for mount in ["identity/", *(f"auth/{path}" for path in vault.ask("GET", "sys/auth"))]:
        yield from ((path, record) for path, record in vault.records(mount) if record.keys() & POLICY_FIELDS)


def policies_of(role: Json) -> frozenset[str]:
    own = {policy for field in POLICY_FIELDS for policy in role.get(field) or []}
    return frozenset(own if role.get("token_no_default_policy") else own | {"default"})


def accounts_of(role: Json) -> list[str]:
    """The service accounts of Kubernetes that may log in with it."""
    places = [
        *(role.get("bound_service_account_namespaces") or []),
        role.get("bound_service_account_namespace_selector"),
    ]
    return [f"{place}/{name}" for place in places if place for name in role.get("bound_service_account_names") or []]


def ask(asking: Asking) -> None:
    if not (address := os.environ.get("VAULT_ADDR") or os.environ.get("BAO_ADDR") or asking.request.get("vault")):
        return
    vault = Vault(address)
    records = dict(roles(vault))
    policies = vault.ask("LIST", "sys/policies/acl")["keys"]
    present = powers(vault, policies)
    named = [*records, *present, *asking.questions("powers in Vault", lambda: present)]
    existing = {*existing_paths(vault, policies, asking.request["ownSecrets"]), *map(Path, named)}
    paths = sorted({path.name for path in existing})
    secrets = {path.name for path in existing if path.gives_secret}

    @functools.cache
    def capabilities(names: frozenset[str]) -> Json:
        # A token without policies would inherit those of its parent.
        if not names or "root" in names:
            return dict.fromkeys(paths, EVERYTHING if names else [])
        # Vault stores nothing for a batch token.
        wanted = {"policies": sorted(names), "type": "batch", "ttl": "5m", "no_default_policy": "default" not in names}
        token = post(vault, "auth/token/create", wanted)["auth"]["client_token"]
        return dict(post(vault, "sys/capabilities", {"token": token, "paths": paths})["data"])

    asking.answer("paths", "vault", "paths", "works", grants=paths)
    asking.answer("paths", "vault", "paths without a secret", "works", grants=sorted(set(paths) - secrets))
    for role, record in records.items():
        allowed = capabilities(policies_of(record))
        grants = [f"{verb} {path}" for path in paths for verb in allowed[path] if verb != "deny"]
        asking.answer("role", "vault", f"role {role}", "works", grants=grants, accounts=accounts_of(record) or None)
