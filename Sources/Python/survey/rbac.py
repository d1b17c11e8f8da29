"""Asks Kubernetes what the subjects of its bindings may do to data, to secrets and to rights."""

import functools
import re
from collections import defaultdict
from collections.abc import Callable, Iterator
from fnmatch import fnmatchcase
from typing import NamedTuple

import manifests
from place import KUBERNETES, Json, Place, label

# Each deed with its questions, as verbs and `RESOURCE.GROUP/SUBRESOURCE`.
# They follow "Role Based Access Control Good Practices" of Kubernetes.
DEEDS = {
    "read secrets": ("get list watch", "secrets"),
    "change secrets": ("create update patch delete deletecollection", "secrets"),
    "enter containers": ("create get patch", "pods/exec pods/attach pods/ephemeralcontainers"),
    "use the kubelets": ("get create", "nodes/proxy"),
    "start pods": (
        "create update patch",
        "pods deployments.apps replicasets.apps statefulsets.apps daemonsets.apps jobs.batch cronjobs.batch"
        " applications.argoproj.io",
    ),
    "delete data": (
        "delete deletecollection",
        "persistentvolumeclaims persistentvolumes namespaces applications.argoproj.io",
    ),
    "grant rights": (
        "create update patch bind escalate",
        " ".join(f"{of}role{kind}.rbac.authorization.k8s.io" for of in ("", "cluster") for kind in ("s", "bindings")),
    ),
    "act as others": ("impersonate", "users groups serviceaccounts"),
    "make logins": ("create update", "serviceaccounts/token certificatesigningrequests.certificates.k8s.io/approval"),
}
STRANGERS = ("system:anonymous", "system:unauthenticated")
# The server names a RoleBinding as NAME/NAMESPACE.
GRANTED_BY = re.compile(r'allowed by (\w*RoleBinding) "([^"/]*)/?([^"]*)"')


class Subject(NamedTuple):
    kind: str
    namespace: str
    name: str

    def __str__(self) -> str:
        return f"{self.namespace}/{self.name}".removeprefix("/")

    @property
    def login(self) -> Json:
        """Without its groups, which are subjects of their own."""
        if self.kind == "ServiceAccount":
            return {"user": f"system:serviceaccount:{self.namespace}:{self.name}"}
        return {"groups": [self.name]} if self.kind == "Group" else {"user": self.name}


def subjects_of(binding: Json) -> Iterator[Subject]:
    for one in binding.get("subjects") or []:
        namespace = one.get("namespace") or binding["metadata"].get("namespace", "")
        yield Subject(one["kind"], namespace if one["kind"] == "ServiceAccount" else "", one["name"])


def is_made_by_cluster(binding: Json) -> bool:
    meta = binding["metadata"]
    is_default = meta["name"].startswith("system:") and "kubernetes.io/bootstrapping" in meta.get("labels", {})
    return is_default or bool(meta.get("ownerReferences"))


class Reviews:
    """`ask` sends the spec of a SubjectAccessReview, of which the server stores nothing, and returns its status."""

    def __init__(self, ask: Callable[[Json], Json], subject: Subject, namespace: str) -> None:
        self.ask, self.subject, self.namespace = ask, subject, namespace

    def grantor(self, verbs: str, resources: str, name: str = "") -> str | None:
        """The binding that allows one of these verbs on one of these resources."""
        for text in resources.split():
            whole, _, subresource = text.partition("/")
            resource, _, group = whole.partition(".")
            about = {"namespace": self.namespace, "group": group, "resource": resource, "subresource": subresource}
            for verb in verbs.split():
                status = self.ask(self.subject.login | {"resourceAttributes": about | {"verb": verb, "name": name}})
                found = GRANTED_BY.search(status.get("reason", ""))
                # What a subject may do everywhere is no right of its own in one namespace.
                if status["allowed"] and not (self.namespace and found and not found[3]):
                    if not found:
                        return f"{self.subject.kind} {self.subject}"
                    return f"{found[1]} " + f"{found[3]}/{found[2]}".removeprefix("/")
        return None

    def deeds(self, rules: list[Json], own_kinds: list[str]) -> Iterator[tuple[str, str, str]]:
        """Each deed that is allowed, with its binding, and with the name of its object if it is only for that one."""
        of_all = self.grantor("*", "*.*")
        for deed, (verbs, resources) in (DEEDS | {f"delete {one}": ("delete", one) for one in own_kinds}).items():
            if binding := of_all or self.grantor(verbs, resources):
                yield deed, binding, ""
                continue
            for name, resource in named_objects(rules, resources):
                if binding := self.grantor(verbs, resource, name):
                    yield deed, binding, name


def named_objects(rules: list[Json], resources: str) -> list[tuple[str, str]]:
    """The objects that are worth a question of their own, since a rule has their name."""
    return sorted(
        {
            (name, resource)
            for rule in rules
            for name in rule.get("resourceNames", [])
            for resource in resources.split()
            if any(fnmatchcase(re.sub(r"\.[^/]*", "", resource), one) for one in rule.get("resources", []))
        }
    )


def secrets_named(name: str, namespace: str, objects: list[Json]) -> Iterator[str]:
    """The ids of these Secrets. One that a controller makes has no item, so its namespace stands for it."""
    for one in (one for one in objects if one["kind"] == "Secret" and one["metadata"]["name"] == name):
        if namespace in ("", own := one["metadata"]["namespace"]):
            yield f"{KUBERNETES}: " + (f"secret {own}/{name}" if manifests.must_stay(one) else f"namespace {own}")


def items_of_kind(kind: str, namespace: str, objects: list[Json], place: Place) -> list[str]:
    """The ids of its objects in a namespace. A volume's item is named after its claim, which lies in another one."""
    own = [one for one in objects if one["kind"] == kind]
    others = {
        f"of {kind} {manifests.name_of(one)}" for one in own if namespace not in ("", one["metadata"].get("namespace"))
    }
    items = [item for item in list(place.survey["items"]) if item["name"].startswith(f"of {kind} ")]
    return [label(item) for item in items if item["name"] not in others and len(others) < len(own)]


def lasting_tokens(objects: list[Json]) -> dict[Subject, list[str]]:
    """The Secrets with a token, by its account."""
    found: dict[Subject, list[str]] = {}
    for token in (one for one in objects if one.get("type") == "kubernetes.io/service-account-token"):
        name = token["metadata"]["annotations"]["kubernetes.io/service-account.name"]
        account = Subject("ServiceAccount", token["metadata"]["namespace"], name)
        found.setdefault(account, []).append(f"Secret {manifests.name_of(token)}")
    return found


def grants(objects: list[Json]) -> dict[tuple[Subject, str], list[tuple[Json, Json]]]:
    """The bindings of each subject with their roles, by the namespace in which they apply. For all, that is empty."""
    roles = {(one["kind"], manifests.name_of(one)): one for one in objects if one["kind"] in ("Role", "ClusterRole")}
    found = defaultdict(list)
    for binding in (one for one in objects if one["kind"] in ("RoleBinding", "ClusterRoleBinding")):
        namespace, role = binding["metadata"].get("namespace", ""), binding["roleRef"]
        name = f"{namespace}/{role['name']}" if role["kind"] == "Role" else role["name"]
        for subject in subjects_of(binding):
            found[subject, namespace].append((binding, roles.get((role["kind"], name), {})))
    return found


def report(place: Place, objects: list[Json], own_kinds: dict[str, str], ask: Callable[[Json], Json]) -> None:
    """`own_kinds` has the resource of each kind that Kubernetes itself lacks, such as `volumes.longhorn.io`."""

    @functools.cache
    def deletable_in(namespace: str) -> dict[str, list[str]]:
        found = {resource: items_of_kind(kind, namespace, objects, place) for kind, resource in own_kinds.items()}
        return {resource: ids for resource, ids in found.items() if ids}

    tokens = lasting_tokens(objects)
    for (subject, namespace), own in grants(objects).items():
        is_stranger = subject.name in STRANGERS
        is_bound_by_user = is_stranger or not all(is_made_by_cluster(binding) for binding, _ in own)
        # Thousands of questions would be about the controllers, whose logins nobody else has.
        if not is_bound_by_user and subject not in tokens:
            continue
        rules = [rule for _, role in own for rule in role.get("rules") or []]
        scope = f"{KUBERNETES}: " + (f"namespace {namespace}" if namespace else "server Kubernetes")
        deletable = deletable_in(namespace)
        for deed, binding, name in Reviews(ask, subject, namespace).deeds(rules, list(deletable)):
            targets = deletable.get(deed.removeprefix("delete "), [scope])
            if name and deed.endswith(" secrets"):
                targets = list(secrets_named(name, namespace, objects))
            words = f"let {subject} {deed}"
            if is_bound_by_user:
                grantee = f"{subject.kind} {subject}"
                place.add_right(f"{KUBERNETES}: {binding}", words, targets, grantee=grantee, isOfStranger=is_stranger)
            for token in tokens.get(subject, []):
                place.add_right(f"{KUBERNETES}: {token}", words, targets)
