"""The other objects that a pod's spec names, and which of them the cluster lacks."""

from collections.abc import Iterator
from dataclasses import dataclass

from .kube import Kube, Object, dig, mappings, new

#: The fields that name a Secret or a ConfigMap.
SETTINGS = dict.fromkeys(["secret", "secretRef", "secretKeyRef"], "Secret") | dict.fromkeys(
    ["configMap", "configMapRef", "configMapKeyRef"], "ConfigMap"
)


@dataclass(frozen=True, order=True)
class Reference:
    kind: str
    name: str
    key: str = ""
    is_optional: bool = False

    @property
    def is_setting(self) -> bool:
        return self.kind in SETTINGS.values()

    def find(self, kube: Kube, namespace: str) -> Object | None:
        if self.kind == "PriorityClass":
            return kube.find(new("scheduling.k8s.io/v1", self.kind, self.name))
        return kube.find(new("v1", self.kind, f"{namespace}/{self.name}"))


def named_in(spec: Object) -> Iterator[Reference]:
    for field, kind in (("serviceAccountName", "ServiceAccount"), ("priorityClassName", "PriorityClass")):
        if spec.get(field):
            yield Reference(kind, spec[field])
    for part in mappings(spec):
        if claim := dig(part, "persistentVolumeClaim", "claimName"):
            yield Reference("PersistentVolumeClaim", claim)
        for field, kind in SETTINGS.items():
            if name := dig(part, field, "name") or dig(part, field, "secretName"):
                for one in [part[field], *part[field].get("items", [])]:
                    yield Reference(kind, name, one.get("key", ""), bool(part[field].get("optional")))


def missing(kube: Kube, namespace: str, spec: Object) -> list[Reference]:
    """What keeps a pod with this spec from starting."""
    lacking = set()
    for one in {one for one in named_in(spec) if not one.is_optional}:
        if not (found := one.find(kube, namespace)):
            lacking.add(Reference(one.kind, one.name))
        elif one.key and one.key not in found.get("data", {}) | found.get("binaryData", {}):
            lacking.add(one)
    return sorted(lacking)


def stuck_jobs(kube: Kube) -> Iterator[Object]:
    """Each CronJob whose next pod could not start. No event tells that before its time."""
    for job in kube.all("batch/v1", "CronJob"):
        namespace, name = job["metadata"]["namespace"], job["metadata"]["name"]
        if not job["spec"].get("suspend"):
            for one in missing(kube, namespace, dig(job, "spec", "jobTemplate", "spec", "template", "spec")):
                yield {"stuckJob": {"job": f"{namespace}/{name}", "kind": one.kind, "name": one.name, "key": one.key}}
