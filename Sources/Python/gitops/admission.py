"""Has the API server change objects as it stores them, so that no chart needs an edit for the lab."""

import json
import ssl
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from .kube import Failure, Kube, Object, dig, eventually, new, path
from .project import ARGO, Project, digest

ADMISSION = "admissionregistration.k8s.io/v1beta1"
SKIPPED = "argocd.argoproj.io/skip-reconcile"
#: The bundle, the volume and the folder through which a pod gets its certificate authorities.
AUTHORITY = "sandbox-authority"
#: Go, OpenSSL and curl; aws-cli and boto3; Node.js. Some Go programs refuse to start with AWS_CA_BUNDLE.
AUTHORITY_VARIABLES = ("SSL_CERT_FILE", "REQUESTS_CA_BUNDLE", "NODE_EXTRA_CA_CERTS")


def literal(value: Any) -> str:
    """A value in CEL, which allows mixed types only with `dyn`."""
    if isinstance(value, dict):
        return "{" + ", ".join(f"{json.dumps(key)}: dyn({literal(part)})" for key, part in value.items()) + "}"
    return f"[{', '.join(map(literal, value))}]" if isinstance(value, list) else json.dumps(value)


def adding(pointer: str, value: Any) -> str:
    return f'JSONPatch{{op: "add", path: {pointer}, value: {literal(value)}}}'


def appending(owner: str, pointer: str, key: str, item: Object) -> str:
    """Adds an item to a list, which may be missing."""
    more, first = adding(f'{pointer} + "/{key}/-"', item), adding(f'{pointer} + "/{key}"', [item])
    return f"has({owner}.{key}) ? {more} : {first}"


def annotating(key: str, value: str) -> str:
    more = adding(json.dumps(f"/metadata/annotations/{key.replace('/', '~1')}"), value)
    first = adding('"/metadata/annotations"', {key: value})
    return f"[has(object.metadata.annotations) ? {more} : {first}]"


def enforce(kube: Kube, name: str, rule: Object, condition: str, patches: list[str], trial: Object, mark: str) -> None:
    """Stores a policy. It is in force a moment later, when a `trial` object gets the annotation `mark`."""
    spec = {
        "failurePolicy": "Fail",
        "reinvocationPolicy": "Never",
        "matchConstraints": {"resourceRules": [rule | {"apiVersions": ["*"]}]},
        "matchConditions": [{"name": "applies", "expression": condition}],
        "mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": patch}} for patch in patches],
    }
    kube.apply(new(ADMISSION, "MutatingAdmissionPolicy", name, spec=spec))
    kube.apply(new(ADMISSION, "MutatingAdmissionPolicyBinding", name, spec={"policyName": name}))
    url = path(trial["apiVersion"], trial["kind"], trial["metadata"]["namespace"]) + "?dryRun=All"
    eventually(
        f"{name} is in force", lambda: dig(kube.request("POST", url, trial), "metadata", "annotations", mark), 60
    )


def enforce_skips(kube: Kube, project: Project) -> None:
    """Marks skipped Applications, so that Argo CD never begins with one."""
    name = f"trial-{digest(project.skip)[:8]}"
    pattern = "|".join(one.replace(".", "[.]").replace("*", ".*") for one in [*project.skip, name])
    rule = {"apiGroups": ["argoproj.io"], "resources": ["applications"], "operations": ["CREATE", "UPDATE"]}
    condition = f"object.metadata.name.matches('^({pattern})$')"
    trial = new(ARGO, "Application", f"{project.namespace}/{name}")
    enforce(kube, "one-node-skip", rule, condition, [annotating(SKIPPED, "true")], trial, SKIPPED)
    for item in kube.all(ARGO, "Application"):
        kube.patch(item, {"metadata": {"annotations": {SKIPPED: "true" if project.skips(item) else None}}})


def trusting() -> Iterator[str]:
    """A ClusterTrustBundle needs no object in the pod's namespace and no folder of the node."""
    yield annotating(AUTHORITY, "true")
    source = {"clusterTrustBundle": {"name": AUTHORITY, "path": "ca.crt"}}
    volume = {"name": AUTHORITY, "projected": {"sources": [source]}}
    yield "[" + appending("object.spec", '"/spec"', "volumes", volume) + "]"
    items = [("env", {"name": name, "value": f"/{AUTHORITY}/ca.crt"}) for name in AUTHORITY_VARIABLES]
    for containers in ("containers", "initContainers"):
        for key, item in [("volumeMounts", {"name": AUTHORITY, "mountPath": f"/{AUTHORITY}"}), *items]:
            lacks = f"!has(one.{key}) || !one.{key}.exists(own, own.name == '{item['name']}')"
            patch = appending("one", f'"/spec/{containers}/" + string(index)', key, item)
            listed = f"object.spec.{containers}"
            yield f"!has({listed}) ? [] : {listed}.transformList(index, one, {lacks}, {patch})"


def trust_buckets(kube: Kube, files: list[Path]) -> None:
    """Has every new pod trust the authorities in these files. A variable that a chart sets itself stays."""
    # Kubernetes refuses a certificate that is there twice, or is no authority.
    store = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    for file in files:
        try:
            store.load_verify_locations(file)
        except ssl.SSLError:
            raise Failure(f"{file.name} is under `gitops.authorities`, but has no certificate in PEM format") from None
    bundle = "".join(map(ssl.DER_cert_to_PEM_cert, store.get_ca_certs(binary_form=True)))
    kube.apply(new("certificates.k8s.io/v1beta1", "ClusterTrustBundle", AUTHORITY, spec={"trustBundle": bundle}))
    rule = {"apiGroups": [""], "resources": ["pods"], "operations": ["CREATE"]}
    is_new = f"!has(object.spec.volumes) || !object.spec.volumes.exists(one, one.name == '{AUTHORITY}')"
    trial = new("v1", "Pod", "default/trial", spec={"containers": [{"name": "trial", "image": "trial"}]})
    enforce(kube, "one-node-buckets", rule, is_new, list(trusting()), trial, AUTHORITY)
