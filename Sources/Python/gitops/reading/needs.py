"""What the deployed Applications need that is not in Git: hosts, secrets, kinds and Vault's settings."""

import re
from collections.abc import Iterator
from typing import Any

from ..kube import Object, dig, mappings
from ..status import BUILT_IN
from .skipping import VAULT
from .tree import Application

#: The charts that bring the kinds of a group, where the names differ.
OPERATORS = {
    "secrets.hashicorp.com": "vault-secrets-operator",
    "monitoring.coreos.com": "kube-prometheus|prometheus-operator",
    "postgresql.cnpg.io": "cloudnative-pg",
    "argoproj.io": "argo-(rollouts|workflows|events)",
}


def objects(applications: list[Application]) -> Iterator[tuple[str, Object]]:
    """Each object with its namespace."""
    for one in applications:
        for item in one.rendered.objects:
            if isinstance(item.get("kind"), str) and isinstance(dig(item, "metadata", "name"), str):
                yield item["metadata"].get("namespace") or one.namespace, item


def host_of(url: str) -> str | None:
    match = re.match(r"(?:(?:https?|oci)://)?([\w-]+(?:\.[\w-]+)+(?::\d+)?)(/|$)", url)
    return match[1].lower() if match else None


def served_domains(applications: list[Application]) -> set[str]:
    """Patterns for the Ingress hosts and their neighbours, among which production's own registry may be."""
    kinds = ("Ingress", "IngressRoute", "HTTPRoute")
    routes = [item.get("spec") for _, item in objects(applications) if item["kind"] in kinds]
    routes += [part.get("ingress") for part in mappings([one.rendered.values for one in applications])]
    hosts = re.findall(r"(?:'host': '|'host(?:name)?s': \['|Host\(`)([\w-]+\.[\w.-]+)", str(routes))
    return {f"*.{host.partition('.')[2]}" if host.count(".") > 1 else host for host in hosts}


def has_operator(group: str, applications: list[Application]) -> bool:
    names = OPERATORS.get(group, re.escape(group.split(".")[-2]))
    return not group.endswith("k8s.io") and any(
        re.search(rf"\b({names})\b", chart) for one in applications for chart in one.rendered.upstream
    )


def kinds(applications: list[Application]) -> list[str]:
    """Those that neither the base nor a deployed Application defines."""
    items = [item for _, item in objects(applications)]
    defined = {str(dig(item, "spec", "names", "kind")) for item in items} | {
        "Application",
        "ApplicationSet",
        "AppProject",
    }
    used = {f"{item.get('apiVersion')}/{item['kind']}" for item in items if item["kind"] not in defined}
    groups = {name: name.split("/")[0] for name in used if re.fullmatch(r"[\w-]+\.[\w.-]+/\w+/\w+", name)}
    known = {group for group in set(groups.values()) if BUILT_IN.fullmatch(group) or has_operator(group, applications)}
    return sorted(name for name, group in groups.items() if group not in known)


def items_of(value: Any) -> list[Any]:
    """The items of a list, or the keys of a mapping."""
    return list(value) if isinstance(value, list | dict) else []


def secret_uses(item: Object) -> Iterator[tuple[Any, list[Any]]]:
    """The Secrets that an object reads or would make, with the keys that it names."""
    name, spec = item["metadata"]["name"], item.get("spec")
    if item["kind"] == "SealedSecret":
        yield name, items_of(dig(spec, "encryptedData"))
    if item["kind"] == "ExternalSecret":
        keys = [dig(one, "secretKey") for one in items_of(dig(spec, "data"))]
        yield dig(spec, "target", "name") or name, items_of(dig(spec, "target", "template", "data")) or keys
    for part in mappings([pod for pod in mappings(spec) if "containers" in pod]):
        use = part.get("secretKeyRef") or part.get("secretRef") or part.get("secret")
        if isinstance(use, dict) and not use.get("optional"):
            yield use.get("name") or use.get("secretName"), [one["key"] for one in mappings(use) if "key" in one]


def secrets(applications: list[Application], has_roles: bool) -> tuple[Object, Object]:
    """The keys of the Secrets that only production has, and those of the paths in Vault that they come from."""
    wanted: Object = {}
    for namespace, item in objects(applications):
        for name, keys in secret_uses(item):
            if name and re.fullmatch(r"[a-z0-9-]+/[a-z0-9.-]+", place := f"{namespace}/{name}"):
                wanted[place] = sorted({*wanted.get(place, []), *map(str, keys)})
    in_vault = {}
    is_operator_deployed = has_operator("secrets.hashicorp.com", applications)
    for namespace, item in objects(applications):
        spec = item.get("spec")
        delivered = f"{namespace}/{dig(spec, 'destination', 'name')}"
        if item["kind"] in ("VaultStaticSecret", "VaultDynamicSecret"):
            if item["kind"] == "VaultStaticSecret":
                in_vault[f"{dig(spec, 'mount')}/{dig(spec, 'path')}"] = wanted.get(delivered) or ["value"]
            # The lab stands in for the operator, but cannot fill its templates.
            is_plain = not dig(spec, "destination", "transformation", "templates")
            if is_operator_deployed or (has_roles and is_plain):
                wanted.pop(delivered, None)
        elif item.get("apiVersion") == "postgresql.cnpg.io/v1":
            wanted.pop(f"{namespace}/{item['metadata']['name']}-app", None)
        elif item["kind"] == "Secret":
            wanted.pop(f"{namespace}/{item['metadata']['name']}", None)
    return wanted, in_vault


def middlewares(applications: list[Application]) -> list[str]:
    text = str([[one.rendered.objects, one.rendered.values, one.item] for one in applications])
    in_git = {f"{at}-{item['metadata']['name']}" for at, item in objects(applications) if item["kind"] == "Middleware"}
    others = set(re.findall(r"(?<![\w-])([a-z0-9]+-[a-z0-9-]+)@kubernetescrd\b", text)) - in_git
    return sorted({*re.findall(r"(?<![\w-])([\w-]+)@file\b", text), *(f"{name}@kubernetescrd" for name in others)})


def projects(applications: list[Application]) -> list[str]:
    """All that are named. One that is also in Git replaces its stand-in, which lets the root begin."""
    names = {str(one.item["spec"].get("project") or "default") for one in applications}
    return sorted(name for name in names - {"default"} if "{{" not in name)


def vault_service(applications: list[Application]) -> str | None:
    text = str([[one.rendered.objects, one.rendered.values, one.item] for one in applications if not one.skipped])
    if match := re.search(r"http://([a-z][a-z0-9-]*)\.([a-z0-9-]+)(\.svc[a-z.]*)?:8200", text):
        return f"{match[2]}/{match[1]}"
    return next((f"{one.namespace}/{one.name}" for one in applications if one.skipped == VAULT), None)
