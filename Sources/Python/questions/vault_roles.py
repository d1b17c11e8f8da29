"""Asks Vault what each role may do with the secrets and paths that exist. No secret's value is read."""

import functools
import os
from collections.abc import Iterator

import policies
import vault_rights
from asking import Asking, Json
from vault_client import Vault
from vault_rights import OWN_MOUNTS, POLICY_FIELDS, Path


def powers(vault: Vault, names: list[str]) -> list[str]:
    """What the policies name under `sys/` and `auth/`."""
    texts = (vault.ask("GET", f"sys/policies/acl/{name}").get("policy", "") for name in names if name != "root")
    named = vault_rights.named_paths(map(policies.rules, texts)) | {"sys/*", "auth/*"}
    return sorted(path for path in named if path.startswith(("sys/", "auth/")))


def existing_paths(vault: Vault, names: list[str], ours: list[str]) -> Iterator[Path]:
    yield from (Path(f"sys/policies/acl/{name}") for name in names)
    for mount, about in vault.mounts.items():
        if about["type"] == "kv":
            for secret in vault.paths(mount + "metadata/" * vault.is_versioned(mount)):
                if not f"{mount}{secret}".startswith(tuple(ours)):
                    yield from vault_rights.paths_of_secret(vault, mount, secret)
        elif mount not in OWN_MOUNTS:
            yield from vault_rights.paths_of_engine(vault, mount, [path for path, one in vault.records(mount) if one])


def roles(vault: Vault) -> Iterator[tuple[str, Json]]:
    """Each role, user, entity and group, with its record."""
    for mount in ["identity/", *(f"auth/{path}" for path in vault.ask("GET", "sys/auth"))]:
        yield from ((path, record) for path, record in vault.records(mount) if record.keys() & POLICY_FIELDS)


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
    names = vault.ask("LIST", "sys/policies/acl")["keys"]
    present = powers(vault, names)
    named = [*records, *present, *asking.questions("powers in Vault", lambda: present)]
    existing = {*existing_paths(vault, names, asking.request["ownSecrets"]), *map(Path, named)}
    paths = sorted({path.name for path in existing})
    secrets = {path.name for path in existing if path.gives_secret}
    capabilities = functools.cache(functools.partial(vault_rights.capabilities_of_policies, vault, paths))

    asking.answer("paths", "vault", "paths", "works", grants=paths)
    asking.answer("paths", "vault", "paths without a secret", "works", grants=sorted(set(paths) - secrets))
    for role, record in records.items():
        allowed = capabilities(vault_rights.policies_of(record))
        grants = [f"{verb} {path}" for path in paths for verb in allowed[path] if verb != "deny"]
        asking.answer("role", "vault", f"role {role}", "works", grants=grants, accounts=accounts_of(record) or None)
