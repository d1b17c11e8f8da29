"""Asks whether each container still gets its generated keys, and its values of Vault, under the names that they had."""

import base64
import re
from collections.abc import Iterator

import keys
import manifests
import web_sites
from asking import Asking, Json
from daemons import Service
from place import KUBERNETES, POD_SUFFIX

# The kinds by which the Vault Secrets Operator fills a Secret.
STATIC, LEASED = "vaultstaticsecrets.secrets.hashicorp.com", "vaultdynamicsecrets.secrets.hashicorp.com"


def described(value: str, source: str = "", delivery: str | None = None) -> Json:
    """Only the digest of a value is kept. `words` are those of its parts that may have been generated."""
    words = [keys.digest(word) for word in re.findall(keys.WORD, value) if keys.looks_random(word)]
    origin = {"source": source, "isOfVault": bool(delivery), "isLease": delivery == LEASED}
    return {"value": value and keys.digest(value), "words": words} | origin


def of_docker(services: list[Service]) -> dict[str, Json]:
    """A value that has changed under its old name is left to the question for keys, so each has the same source."""
    return {
        service.label: {
            "image": service.container["Image"],
            "variables": {
                name: described(value, "its settings")
                for name, _, value in (pair.partition("=") for pair in service.container["Config"].get("Env") or [])
            },
        }
        for service in services
        if service.container
    }


def variables_of(container: Json, namespace: str, secrets: dict[str, Json], kinds: dict[str, str]) -> dict[str, Json]:
    def of_secret(name: str) -> dict[str, Json]:
        name = f"{namespace}/{name}"
        return {
            key: described(base64.b64decode(value or "").decode(errors="replace"), f"{name} {key}", kinds.get(name))
            for key, value in secrets.get(name, {}).items()
            # The operator adds this key, which has all the others once more.
            if key != "_raw"
        }

    found: dict[str, Json] = {}
    for entry in (entry for entry in container.get("envFrom", []) if "secretRef" in entry):
        found |= {entry.get("prefix", "") + key: one for key, one in of_secret(entry["secretRef"]["name"]).items()}
    for entry in container.get("env", []):
        source = entry.get("valueFrom", {}).get("secretKeyRef")
        # A value in the pod's spec is written there by its chart.
        written: Json = described(entry.get("value", "")) | {"words": []}
        found[entry["name"]] = of_secret(source["name"]).get(source["key"], written) if source else written
    return found


def of_pods() -> Iterator[tuple[str, Json]]:
    pods = [pod for pod in web_sites.objects("pods") if pod["spec"].get("restartPolicy") == "Always"]
    if not pods:
        return
    secrets = {manifests.name_of(one): one.get("data") or {} for one in web_sites.objects("secrets")}
    kinds = {
        f"{one['metadata']['namespace']}/{one['spec']['destination']['name']}": kind
        for kind in (STATIC, LEASED)
        for one in web_sites.objects(kind)
    }
    # The newest pod of a workload comes last, and counts.
    for pod in sorted(pods, key=lambda pod: pod["metadata"]["creationTimestamp"]):
        if pod["metadata"].get("deletionTimestamp"):
            continue
        workload, containers = POD_SUFFIX.sub("", manifests.name_of(pod)), pod["spec"]["containers"]
        images = {one["name"]: one.get("imageID") for one in pod["status"].get("containerStatuses", [])}
        for container in containers:
            variables = variables_of(container, pod["metadata"]["namespace"], secrets, kinds)
            found = {"image": [container["image"], images.get(container["name"])], "variables": variables}
            yield f"container {container['name']} of {workload}", found
            # An only container is still the same one under a new name.
            if len(containers) == 1:
                yield workload, found | {"isAlias": True}


def still_gets(name: str, old: Json, variables: dict[str, Json]) -> bool:
    """A lease has a new value from the same source, and so may a key that Vault or the repository has changed."""
    new = variables.get(name)
    if not new or not new["value"]:
        return False
    if new["value"] == old["value"] or (old["words"] and set(old["words"]) <= set(new["words"])):
        return True
    has_moved = any(other["value"] == old["value"] for other in variables.values())
    # The Secret of a lease may get another name.
    is_same_lease = old["isLease"] and new["isLease"] and new["source"].split()[1] == old["source"].split()[1]
    return not has_moved and bool(new["source"] == old["source"] or is_same_lease)


def ask(asking: Asking) -> None:
    found = {(machine, name): one for machine, view in asking.views.items() for name, one in view["variables"].items()}
    found |= {(KUBERNETES, name): one for name, one in of_pods()}

    def choose() -> Iterator[Json]:
        written = keys.in_repository() if found else set()
        for (place, container), one in found.items():
            for name, value in one["variables"].items():
                if not one.get("isAlias") and value["value"] and (value["isOfVault"] or set(value["words"]) - written):
                    yield {"place": place, "container": container, "image": one["image"], "name": name} | value

    for old in asking.questions("variables", choose):
        alias = old["container"].partition(" of ")[2]
        if now := found.get((old["place"], old["container"])) or found.get((old["place"], alias)):
            outcome = "works" if still_gets(old["name"], old, now["variables"]) else "missing"
            said = "a value of Vault" if old["isOfVault"] else "a generated key"
            name = f"variable {old['name']} of {old['container']}"
            asking.answer("variable", old["place"], name, outcome, said, matters=now["image"] == old["image"])
