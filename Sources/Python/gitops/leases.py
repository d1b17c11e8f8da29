"""Reads from Vault what the objects of the Secrets Operator ask for, and stands in for it where it is not deployed."""

import json
import time

from . import vault
from .access import VSO, Access, log_out
from .kube import Failure, Kube, Missing, Object, dig, mappings, path_of, secret
from .project import Project, digest, recall, remembered
from .status import Findings


def refresh(kube: Kube, project: Project, wishes: list[tuple[Object, Access]], findings: Findings) -> None:
    """Reads each again after Vault or PostgreSQL has changed, since only a real lease shows a wrong grant."""
    configured = recall("servers").get("configured")
    for item, access in wishes:
        name = f"{access.namespace}/{dig(item, 'spec', 'destination', 'name')}"
        is_stand_in = f"{VSO}/{item['kind']}" in project.stand_ins["kinds"] and name not in project.stand_ins["secrets"]
        delivers = is_stand_in and project.follows_secrets
        if not delivers and not (item["kind"] == "VaultDynamicSecret" and project.has_postgres):
            continue
        inputs, last = digest([item.get("spec"), access, configured, delivers]), recall("leases").get(path_of(item), {})
        if last.get("inputs") == inputs and time.time() < last["until"] and (not delivers or data_of(kube, name)):
            continue
        if delivers and dig(item, "spec", "destination", "transformation", "templates"):
            findings.rejected.append(
                f"only the real operator can fill the templates of {name}; add it to stand-ins.yml"
            )
            continue
        try:
            login = access.log_in(kube)
            try:
                answer = vault.request(access.path, token=login["client_token"])
            except Failure:
                log_out(login)
                raise
        except Failure as error:
            findings.failing.append(access.refusal(error))
            continue
        if not delivers:
            log_out(login)
        elif deliver(kube, name, answer["data"]["data"] if item["spec"].get("type") == "kv-v2" else answer["data"]):
            findings.waiting.append(f"the pods with the Secret {name} are starting again")
        # A lease also ends with its token.
        seconds = min(filter(None, [answer["lease_duration"], login["lease_duration"], 86400]))
        with remembered("leases") as leases:
            leases[path_of(item)] = {"inputs": inputs, "until": time.time() + seconds * 2 / 3}


def data_of(kube: Kube, name: str) -> Object:
    """The data of a Secret; empty if there is none."""
    try:
        return dict(kube.request("GET", path_of(secret(name, {}))).get("data", {}))
    except Missing:
        return {}


def deliver(kube: Kube, name: str, data: Object) -> bool:
    """Writes a Secret, and replaces the pods that have its old values or wait for it. Returns whether it is new."""
    values = {key: value if isinstance(value, str) else json.dumps(value) for key, value in data.items()}
    wanted = secret(name, values | {"_raw": json.dumps(data)})
    if data_of(kube, name) == wanted["data"]:
        return False
    kube.apply(wanted)
    for pod in kube.all("v1", "Pod", wanted["metadata"]["namespace"]):
        uses = [part.get(key) for part in mappings(pod["spec"]) for key in ("secretKeyRef", "secretRef", "secret")]
        is_user = any(wanted["metadata"]["name"] in (dig(use, "name"), dig(use, "secretName")) for use in uses)
        if is_user and any(owner["kind"] != "Job" for owner in pod["metadata"].get("ownerReferences", [])):
            kube.delete(path_of(pod))
    return True
