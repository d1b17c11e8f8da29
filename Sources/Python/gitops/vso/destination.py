"""Writes the Secret of a source, and restarts the workloads that the source names."""

import json
import re
from datetime import UTC, datetime
from typing import Any

from ..kube import Failure, Kube, Object, dig, new, path, path_of, secret
from .sources import VSO, Source

LABELS = {
    "app.kubernetes.io/name": "vault-secrets-operator",
    "app.kubernetes.io/managed-by": "hashicorp-vso",
    "app.kubernetes.io/component": "secret-sync",
}
IN_PRODUCTION = "; production's operator refuses this too"


def owners(source: Source) -> list[Object]:
    metadata = source.item["metadata"]
    return [{"apiVersion": VSO, "kind": source.item["kind"], "name": metadata["name"], "uid": metadata["uid"]}]


def current(kube: Kube, source: Source) -> Object | None:
    """The Secret as it is now. Fails if the operator would not write it."""
    name, wanted = source.destination, source.spec["destination"]
    found = kube.find(secret(name, {}))
    if not found and not wanted.get("create"):
        raise Failure(f"the Secret {name} does not exist, and `destination.create` is not true{IN_PRODUCTION}")
    if found and wanted.get("create") and found["metadata"].get("ownerReferences") != owners(source):
        if LABELS.items() <= found["metadata"].get("labels", {}).items():
            raise Failure(f"the Secret {name} is the destination of another object{IN_PRODUCTION}")
        if not wanted.get("overwrite"):
            raise Failure(f"the Secret {name} exists already, and `destination.overwrite` is not true{IN_PRODUCTION}")
    return found


def as_text(value: Any) -> str:
    return value if isinstance(value, str) else json.dumps(value, separators=(",", ":"), ensure_ascii=False)


def values(source: Source, answer: Object) -> dict[str, str]:
    """The Secret's keys and values, from the `data` of Vault's answer."""

    def matches(key: str, which: str) -> bool:
        try:
            return any(re.search(pattern, key) for pattern in source.filters[which])
        except re.error as error:
            raise Failure(f"a pattern under `{which}` is not a regular expression: {error}") from None

    kept = {
        key: as_text(value)
        for key, value in (answer["data"] if source.spec.get("type") == "kv-v2" else answer).items()
        if not matches(key, "excludes") and (not source.filters["includes"] or matches(key, "includes"))
    }
    return kept if dig(source.spec, "destination", "transformation", "excludeRaw") else kept | {"_raw": as_text(answer)}


def write(kube: Kube, source: Source, answer: Object) -> Object:
    """Returns the data that the Secret now has."""
    found, wanted = current(kube, source), source.spec["destination"]
    item = secret(source.destination, values(source, answer))
    if found and not wanted.get("create"):
        item = found | {"data": item["data"]}
    else:
        item["type"] = wanted.get("type") or "Opaque"
        item["metadata"].update(
            labels=wanted.get("labels", {}) | LABELS,
            annotations=wanted.get("annotations", {}),
            ownerReferences=owners(source),
        )
    if found and found["type"] == item["type"]:
        kube.request("PUT", path_of(item), item)
    else:
        # The type of a Secret cannot be changed.
        kube.delete(path_of(item))
        kube.request("POST", path("v1", "Secret", source.access.namespace), item)
    return dict(item["data"])


def restart_targets(kube: Kube, source: Source) -> None:
    now = datetime.now(UTC).isoformat()
    for target in source.spec.get("rolloutRestartTargets", []):
        name = f"{source.access.namespace}/{target['name']}"
        if target["kind"] == "argo.Rollout":
            kube.patch(new("argoproj.io/v1alpha1", "Rollout", name), {"spec": {"restartAt": now}})
        else:
            template = {"metadata": {"annotations": {"vso.secrets.hashicorp.com/restartedAt": now}}}
            kube.patch(new("apps/v1", target["kind"], name), {"spec": {"template": template}})
