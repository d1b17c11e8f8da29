"""Asks Vault what a login or a token may do with the paths that exist."""

import functools
import re
import time
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from place import Json, Place, TimedOut, Unreadable, label
from vault_client import VAULT, Vault

MOST_TOKENS = 1000
# OpenBao refuses a request with more than 1,000 strings.
PATHS_AT_ONCE = 900
PARAMETER = re.compile(r"\{\w+\}")
WRITING = {"create", "update", "patch", "delete"}
POLICY_FIELDS = {"token_policies", "policies", "allowed_policies"}
# Vault's own mounts have no secrets, and nobody can reach the cubbyhole of another token.
OWN_MOUNTS = ("sys/", "auth/", "identity/", "cubbyhole/")
# These give no right over others: they need the token, the lease or the login that they are about.
OF_ITS_OWN = re.compile(
    r"auth/token/(create|(lookup|renew|revoke)(-self)?)|auth/.+/login(/.*)?|sys/(leases/)?(lookup|renew|revoke)(/.*)?"
    r"|sys/(capabilities-self|control-group/request|internal/ui/resultant-acl|wrapping/.*|tools/.*)"
    r"|cubbyhole/.*|identity/oidc/provider/[^/]+/authorize"
)


class Path(NamedTuple):
    name: str
    # Reading any other path gives only settings or metadata.
    gives_secret: bool = False


def paths_of_secret(vault: Vault, mount: str, secret: str) -> list[Path]:
    parts = ["data/", "metadata/", "delete/", "destroy/"] if vault.is_versioned(mount) else [""]
    return [Path(mount + part + secret, gives_secret=part in ("data/", "")) for part in parts]


def paths_of_engine(vault: Vault, mount: str, records: list[str]) -> Iterator[Path]:
    """Its records, and what is done with them by name, such as `database/creds/erp` for `database/roles/erp`."""
    yield from map(Path, records)
    names = {path.rpartition("/")[2] for path in records if re.search(r"(roles?|keys)/[^/]+$", path)}
    for template, methods in vault.description(mount).get("paths", {}).items():
        before, *after = PARAMETER.split(template.strip("/"))
        # What can be deleted is a record itself.
        if after == [""] and "delete" not in methods:
            yield from (Path(mount + before + name, gives_secret="get" in methods) for name in names)


def named_paths(rules: Iterable[dict[str, Json]]) -> set[str]:
    """The paths in some policies. Vault takes a pattern for one of the paths that it matches."""
    return {path for own in rules for name in own if not OF_ITS_OWN.fullmatch(path := name.removeprefix("/"))}


def policies_of(role: Json) -> frozenset[str]:
    own = {policy for field in POLICY_FIELDS for policy in role.get(field) or []}
    return frozenset(own if role.get("token_no_default_policy") else own | {"default"})


def capabilities(vault: Vault, paths: list[str], **holder: str) -> Json:
    """The verbs for each path, for a `token` or an `accessor`. One that has just ended gets no answers."""
    question = "sys/capabilities" + "-accessor" * ("accessor" in holder)
    found: Json = {}
    for start in range(0, len(paths), PATHS_AT_ONCE):
        some = paths[start : start + PATHS_AT_ONCE]
        try:
            found |= vault.ask("POST", question, "data", (), paths=some, **holder)
        except (Unreadable, PermissionError):
            if "accessor" not in holder or look_up(vault, holder["accessor"]):
                raise
    return found


def capabilities_of_policies(vault: Vault, paths: list[str], names: frozenset[str]) -> Json:
    # A token without policies would inherit those of its parent.
    if not names or "root" in names:
        return {path: ["create", "delete", "list", "read", "sudo", "update"] * bool(names) for path in paths}
    # Vault stores nothing for a batch token.
    wanted: Json = {
        "policies": sorted(names),
        "type": "batch",
        "ttl": "5m",
        "no_default_policy": "default" not in names,
    }
    return capabilities(vault, paths, token=vault.ask("POST", "auth/token/create", "auth", **wanted)["client_token"])


def look_up(vault: Vault, accessor: str) -> Json:
    return vault.ask("POST", "auth/token/lookup-accessor", empty=(400, 403, 404), accessor=accessor)


def made_tokens(vault: Vault) -> Iterator[tuple[str, Json]]:
    """The tokens that somebody has made to keep. One from a login has only the rights of its role."""
    counts: Counter[str] = Counter()
    for accessor in vault.ask("LIST", "auth/token/accessors").get("keys", [])[:MOST_TOKENS]:
        token = look_up(vault, accessor)
        if token.get("path", "").startswith("auth/token/") and not 0 < token["creation_ttl"] <= 3600:
            counts[names := ", ".join(token["policies"])] += 1
            yield f"token {counts[names]} with {names}", token


def targets(place: Place, vault: Vault, named: set[str], records: list[str]) -> Iterator[tuple[Path, str, str]]:
    """Each path that is worth a question, with its mount and the id of the item that it reaches."""
    for item in [item for item in place.survey["items"] if item["place"] == VAULT]:
        if item["kind"] == "secret":
            mount = item["within"].removeprefix("mount ")
            for path in paths_of_secret(vault, mount, item["name"].removeprefix(mount)):
                yield path, mount, f"{label(item)} in {item['within']}"
        elif item["kind"] == "mount" and item["facts"]["type"] != "kv" and (mount := item["name"]) != "cubbyhole/":
            is_engine = not mount.startswith(OWN_MOUNTS)
            own = [path for path in records if path.startswith(mount)]
            paths = [Path(path, is_engine) for path in {f"{mount}*", *named} if path.startswith(mount)]
            paths += paths_of_engine(vault, mount, own) if is_engine else map(Path, own)
            yield from ((path, mount, label(item)) for path in paths)


def report(place: Place, vault: Vault, rules: dict[str, dict[str, Json]], records: dict[str, Json]) -> None:
    # What Vault puts into `default` is about a token itself.
    named = named_paths(own for name, own in rules.items() if name != "default")
    stored = [path for path, record in records.items() if record] + [f"sys/policies/acl/{name}" for name in rules]
    known = list(targets(place, vault, named, stored))
    paths = sorted({path.name for path, _, _ in known})
    of_policies = functools.cache(functools.partial(capabilities_of_policies, vault, paths))

    def add(holder: str, allowed: Json) -> None:
        reached = defaultdict(set)
        for path, mount, target in known:
            verbs = allowed.get(path.name, [])
            if path.gives_secret and "read" in verbs:
                reached[f"read secrets in {mount}"].add(target)
            if not WRITING.isdisjoint(verbs):
                reached[f"write to {mount}"].add(target)
        for deed in sorted(reached):
            place.add_right(f"{VAULT}: {holder}", deed, sorted(reached[deed]))

    holders = [(f"login {path}", one) for path, one in records.items() if path.startswith(OWN_MOUNTS)]
    for holder, one in holders + list(made_tokens(vault)):
        if time.monotonic() > place.deadline:
            raise TimedOut
        if "root" in policies_of(one):
            place.add_right(f"{VAULT}: {holder}", "do everything", [f"{VAULT}: server Vault"])
        elif one.get("entity_id") and "accessor" in one:
            # Its identity may bring further policies, and fills their templates.
            add(holder, capabilities(vault, paths, accessor=one["accessor"]))
        elif policies_of(one) - {"default"}:
            add(holder, of_policies(policies_of(one)))
