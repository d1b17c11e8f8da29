"""What is compared of a Kubernetes object: all that a person or a chart has written, as one digest for each field."""

import base64
import contextlib
import json
import re
from collections.abc import Iterator
from typing import Any

import layouts
from certificates import issued_to
from place import Json
from rows import digest

CONTROL_PLANE = re.compile(r"kube-(apiserver|controller-manager|scheduler)|kubelet|k3s.*|api-priority-and-fairness.*")
# What a provisioner has named after the UID of a claim or a snapshot cannot come back under that name.
PROVISIONED = re.compile(r"(pvc|snapcontent)-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
# By `KIND PATH`, the fields that are left out.
LEFT_OUT = re.compile(
    # These describe one life of an object.
    r"\S+ (apiVersion|kind|status|metadata\.(?!labels|annotations).*)"
    # In these annotations, tools note what they have done or are asked to do.
    r"|.*\.annotations\.((kubectl|deployment|pv|volume|volume\.beta|control-plane\.alpha)\.kubernetes\.io/.*"
    r"|kubernetes\.io/(change-cause|service-account\.uid)|deprecated\.daemonset\..*"
    r"|argocd\.argoproj\.io/(.*refresh|hydrate|tracking-id))"
    r"|Application\.argoproj\.io operation"
    # Velero marks all that it restores.
    r"|.*\.labels\.velero\.io/.*"
    # The cluster assigns these again.
    r"|Service spec\.(clusterIPs?|healthCheckNodePort|ports\[.*\]\.nodePort)"
    r"|PersistentVolume spec\.claimRef|PersistentVolumeClaim spec\.(volumeName|dataSource|dataSourceRef)"
    r"|Pod spec\.(nodeName|ephemeralContainers|.*\[kube-api-access-\w+\])"
    r"|Node (metadata\.annotations|spec\.(podCIDRs?|providerID))"
    # Programs make these again: a webhook's authority, and the key of Argo CD's sessions.
    r"|.*(clientConfig|APIService spec)\.caBundle|Secret data\.server\.secretkey"
    # The object's main item says these in plain words.
    r"|(Deployment|StatefulSet) spec\.replicas|CronJob spec\.suspend|Node spec\.unschedulable"
    r"|Application\.argoproj\.io spec\.(source\.targetRevision|syncPolicy\.automated\.(enabled|prune|selfHeal))"
)
# These may gain entries. Anywhere else, a new field changes what the object does.
MAY_GROW = re.compile(r"|data|binaryData|(.*\.)?metadata(\.labels|\.annotations)?")
TIME = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\S*")
# The taints that follow a node's conditions.
OF_CONDITIONS = re.compile(r"node\.kubernetes\.io/(?!out-of-service)")


def name_of(one: Json) -> str:
    return "/".join(filter(None, map(one["metadata"].get, ("namespace", "name"))))


def must_stay(one: Json) -> bool:
    """Whether it is neither made again by a controller, nor on its way out."""
    meta = one["metadata"]
    writes = meta.get("managedFields", [])
    # Who writes the status of an object is its controller.
    controllers = {write.get("manager") for write in writes if write.get("subresource") == "status"}
    writers = {write.get("manager", "") for write in writes if not write.get("subresource")}
    return one["kind"] == "Node" or not (
        meta.get("ownerReferences")
        or meta.get("deletionTimestamp")
        or (writers and all(map(CONTROL_PLANE.fullmatch, writers - controllers)))
        or (one["kind"] == "Pod" and one["spec"].get("restartPolicy") != "Always")
        or PROVISIONED.search(name_of(one))
        or layouts.OWN_OBJECTS.fullmatch(f"{one['kind']} {name_of(one)}")
    )


def delivered_secrets(objects: list[Json]) -> Iterator[str]:
    """The Secrets that an operator fills, such as Vault's. A recovery may well lease a new password."""
    for one in objects:
        if one.get("type") == "kubernetes.io/service-account-token":
            yield name_of(one)
        for key in ("destination", "target") if "Secret." in one["kind"] else ():
            with contextlib.suppress(KeyError, TypeError):
                yield f"{one['metadata']['namespace']}/{one['spec'][key]['name']}"


def parts(one: Json, is_first: bool) -> dict[str, str]:
    """The digests of its fields, by paths such as `spec.template.spec.containers[web].image`."""
    kind, spec = one["kind"], one.get("spec", {})
    found = {}
    if kind == "Secret":
        one = one | {"data": renewable(one.get("data", {}))}
    elif kind == "ClusterRole" and "aggregationRule" in one:
        one = one | {"rules": None}
    elif kind == "Node":
        own = [taint for taint in spec.get("taints", []) if not OF_CONDITIONS.match(taint["key"])]
        taints = sorted(f"{taint['key']}={taint.get('value')}:{taint['effect']}" for taint in own)
        one = one | {"spec": spec | {"taints": taints}}
    elif kind == "Service":
        found = dict(chosen_addresses(one, is_first))
    elif kind.endswith("WebhookConfiguration") and (len(one["metadata"].get("managedFields", [])) < 2 or not is_first):
        # No second program has put the authorities in.
        found = {"its caBundle": [hook["clientConfig"].get("caBundle") for hook in one.get("webhooks", [])]}
    found |= fields(kind, "", one)
    return {path: digest(json.dumps(value, sort_keys=True).encode()) for path, value in found.items()}


def fields(kind: str, path: str, value: Any) -> Json:
    """The values below a path, by their paths."""
    if value is None or LEFT_OUT.fullmatch(f"{kind} {path}"):
        return {}
    # A time in an annotation says when something was last done, such as a restart.
    if ".annotations." in path and TIME.fullmatch(str(value)):
        return {}
    # A schema has thousands of fields.
    if isinstance(value, dict) and not path.endswith(".schema"):
        below = {f"{path}.{key}" if path else key: value[key] for key in sorted(value)}
    elif isinstance(value, list) and value and all(isinstance(entry, dict) for entry in value):
        below = {}
        for index, entry in enumerate(value):
            named = f"{path}[{entry.get('name', index)}]"
            below[f"{named}[{index}]" if named in below else named] = entry
    else:
        return {path: value}
    found: Json = {}
    present = []
    for name, entry in below.items():
        inner = fields(kind, name, entry)
        # A key with a dot can have the same path as a nested one.
        found |= {key: [found[key], one] if key in found else one for key, one in inner.items()}
        # A switch that was turned on and off again, such as `suspend`, stays as `false`.
        present += [name] * (bool(inner) and entry is not False)
    return found if MAY_GROW.fullmatch(path) else found | {f"the entries of {path}": present}


def chosen_addresses(service: Json, is_first: bool) -> Iterator[tuple[str, Any]]:
    """Its address and node ports, if its author has chosen them. Later it does not matter who has written them."""
    spec = service["spec"]
    written = [write["fieldsV1"].get("f:spec", {}) for write in service["metadata"].get("managedFields", [])]
    is_chosen = any("f:clusterIP" in one for one in written)
    yield "the kind of its address", spec.get("clusterIP") == "None"
    if is_chosen or not is_first:
        yield "spec.clusterIP", spec.get("clusterIP")
    for port in spec.get("ports", []):
        key = f'k:{{"port":{port["port"]},"protocol":"{port["protocol"]}"}}'
        is_chosen = any("f:nodePort" in one.get("f:ports", {}).get(key, {}) for one in written)
        if is_chosen or not is_first:
            yield f"the node port for {port['port']}/{port['protocol']}", port.get("nodePort")


def renewable(data: dict[str, str]) -> Json:
    """A Secret's data, without what changes when an authority renews a certificate in it."""
    values = {key: base64.b64decode(value or "") for key, value in data.items()}
    issued = {key: names for key, value in values.items() if (names := issued_to(value))}
    stems = {key.rpartition(".")[0] for key in issued}
    keys = [key for key, value in values.items() if key.rpartition(".")[0] in stems and b"PRIVATE KEY-----" in value]
    return data | dict.fromkeys(keys, "a private key") | issued
