"""Says what each binding of Kubernetes lets its subjects do to data, to secrets and to rights."""

from collections.abc import Iterator

import manifests
from place import KUBERNETES, Json, Place

READ, WRITE = {"get", "list", "watch"}, {"create", "update", "patch"}
# Each deed, with its verbs and resources. They follow "Role Based Access Control Good Practices" of Kubernetes.
DEEDS = {
    "read secrets": (READ, {"secrets"}),
    "change secrets": (WRITE | {"delete", "deletecollection"}, {"secrets"}),
    "enter containers": ({"create", "get", "patch"}, {"pods/exec", "pods/attach", "pods/ephemeralcontainers"}),
    "use the kubelets": (READ | WRITE, {"nodes/proxy"}),
    "start pods": (
        WRITE,
        {"pods", "deployments", "replicasets", "statefulsets", "daemonsets", "jobs", "cronjobs", "applications"},
    ),
    "delete data": ({"delete", "deletecollection"}, {"persistentvolumeclaims", "persistentvolumes", "namespaces"}),
    "grant rights": (WRITE | {"bind", "escalate"}, {"roles", "rolebindings", "clusterroles", "clusterrolebindings"}),
    "act as others": (
        {"impersonate", "create", "update"},
        {"users", "groups", "serviceaccounts/token", "certificatesigningrequests/approval"},
    ),
}
STRANGERS = ("system:anonymous", "system:unauthenticated")


def deeds(rules: list[Json]) -> Iterator[str]:
    for deed, (verbs, resources) in DEEDS.items():
        for rule in rules:
            # A pattern in another group, such as that of the metrics, reaches none of these.
            is_core = not {"", "*", "apps", "batch", "rbac.authorization.k8s.io"}.isdisjoint(rule.get("apiGroups", []))
            reached = resources | ({"*"} if is_core else set())
            if not (verbs | {"*"}).isdisjoint(rule["verbs"]) and not reached.isdisjoint(rule.get("resources", [])):
                yield deed
                break


def subject_name(subject: Json) -> str:
    return "/".join(filter(None, (subject.get("namespace"), subject["name"])))


def report(place: Place, objects: list[Json]) -> None:
    roles = {(one["kind"], manifests.name_of(one)): one for one in objects if one["kind"] in ("Role", "ClusterRole")}
    tokens = [one for one in objects if one.get("type") == "kubernetes.io/service-account-token"]
    for binding in (one for one in objects if one["kind"] in ("RoleBinding", "ClusterRoleBinding")):
        namespace, role = binding["metadata"].get("namespace"), binding["roleRef"]
        name = f"{namespace}/{role['name']}" if role["kind"] == "Role" else role["name"]
        granted = list(deeds(roles.get((role["kind"], name), {}).get("rules") or []))
        targets = [f"{KUBERNETES}: namespace {namespace}" if namespace else f"{KUBERNETES}: server Kubernetes"]
        for subject in binding.get("subjects") or []:
            who = subject_name(subject)
            holders = [binding] * (not binding["metadata"].get("ownerReferences"))
            holders += [token for token in tokens if who == account_of(token)]
            for holder, deed in ((holder, deed) for holder in holders for deed in granted):
                label = f"{KUBERNETES}: {holder['kind']} {manifests.name_of(holder)}"
                place.add_right(label, f"let {who} {deed}", targets, is_of_stranger=who in STRANGERS)


def account_of(token: Json) -> str:
    meta = token["metadata"]
    return f"{meta['namespace']}/{meta['annotations']['kubernetes.io/service-account.name']}"
