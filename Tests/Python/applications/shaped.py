"""A cluster of shaped objects."""

from gitops.kube import new, path_of


class Cluster:
    def __init__(self, *items):
        self.items, self.events = list(items), []

    def all(self, _, kind):
        return [item for item in self.items if item["kind"] == kind]

    def find(self, wanted):
        return next((item for item in self.items if path_of(item) == path_of(wanted)), None)

    def request(self, _, url):
        return {"items": [one for one in self.events if (one["reason"] == "SuccessfulCreate") == ("Successful" in url)]}

    def report(self, item, reason, message):
        about = {"apiVersion": item["apiVersion"], "kind": item["kind"], **item["metadata"]}
        metadata = {"resourceVersion": str(len(self.events))}
        self.events.append({"metadata": metadata, "involvedObject": about, "reason": reason, "message": message})


def thing(kind, name, version="v1", **fields):
    metadata = {"uid": name, "resourceVersion": "1"} | fields.pop("metadata", {})
    return new(version, kind, f"shop/{name}", metadata=metadata, **fields)


def pod(name, address="10.1.0.1", waits=None, volumes=(), **container):
    """A pod of the Deployment with that name."""
    metadata = {"labels": {"app": "shop"}, "ownerReferences": [{"kind": "ReplicaSet", "name": f"{name}-5d8f"}]}
    spec = {"nodeName": "pi1", "containers": [{"name": "app", **container}], "volumes": list(volumes)}
    status = {
        "phase": "Pending" if waits else "Running",
        "podIP": address,
        "conditions": [{"type": "Ready", "status": str(not waits)}],
        "containerStatuses": [{"ready": not waits, "state": {"waiting": {"reason": waits}} if waits else {}}],
    }
    return thing("Pod", f"{name}-1", metadata=metadata, spec=spec, status=status)
