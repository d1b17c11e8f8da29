"""Reads what Argo CD and the kubelet say, and tells a rollout that takes its time from one that has failed."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field

from .kube import Object, dig
from .project import digest

REFRESH = {
    "Application": "argocd.argoproj.io/refresh",
    "ApplicationSet": "argocd.argoproj.io/application-set-refresh",
}

#: The groups whose kinds are the same in every cluster, and those of Traefik.
BUILT_IN = re.compile(r"[a-z]+|traefik\.io|(?!gateway\.|snapshot\.|autoscaling\.).*\.k8s\.io")
NO_SUCH_KIND = "the cluster has no such kind"


@dataclass
class Findings:
    #: Argo CD or the API server has refused what is in Git.
    rejected: list[str] = field(default_factory=list)
    #: Errors that may also appear for a moment during a good rollout.
    failing: list[str] = field(default_factory=list)
    #: What is on its way, without an error.
    waiting: list[str] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    #: Whether an Application has not been compared with Git yet.
    is_incomplete: bool = False
    #: Whether an Application differs from Git, and its sync has not applied anything yet.
    awaits_sync: bool = False
    #: Whether no wait can help any more.
    is_certain: bool = False
    #: Whether Git has an object of a kind that only an operator would add to the cluster.
    lacks_operator: bool = False
    #: The faults of routes and Services, if the Applications were healthy enough to look for them.
    faults: Object | None = None

    @property
    def problems(self) -> list[str]:
        return self.rejected + self.failing or self.waiting


def is_refreshing(item: Object) -> bool:
    # An ApplicationSet keeps the annotation when it fails.
    has_failed = item["kind"] == "ApplicationSet" and rejection(item, {})
    return bool(dig(item, "metadata", "annotations", REFRESH[item["kind"]])) and not has_failed


def attempt(item: Object) -> str:
    """What tells an Application's last sync from the next one."""
    state = dig(item, "status", "operationState")
    return digest([dig(state, "startedAt"), dig(state, "operation")])


def last_operation(item: Object, outdated: str | None) -> Object:
    """The last sync, unless it began before the save."""
    return {} if attempt(item) == outdated else dig(item, "status", "operationState") or {}


def resources(item: Object) -> list[Object]:
    return dig(item, "status", "resources") or []


def prunes(item: Object) -> bool:
    return bool(dig(item, "spec", "syncPolicy", "automated", "prune"))


def is_synced(item: Object) -> bool:
    """Whether the cluster has all that is in Git. What is left over counts only if Argo CD is to prune it."""
    state = dig(item, "status", "sync", "status")
    if state == "OutOfSync" and not prunes(item):
        return all(one.get("requiresPruning") for one in resources(item) if one.get("status") == "OutOfSync")
    return bool(state == "Synced")


def label(resource: Object) -> str:
    return f"{resource['kind']} {resource['name']}"


def deployed(item: Object) -> list[str]:
    """The objects of an Application that the cluster has."""
    own = (one for one in resources(item) if not one.get("hook"))
    return [label(one) for one in own if dig(one, "health", "status") != "Missing"]


def shortened(message: str) -> str:
    """An error without the layers that have passed it on, and without the command or patch that it quotes."""
    message = " ".join(message.split())
    message = re.sub(r"^.*(?:failed exit status \d+:|rpc error: code = \w+ desc =) ", "", message)
    message = re.sub(r'error when \w+ "/[^"]*": |"" is invalid: patch: Invalid value: ".*": ', "", message)
    if re.search(r'"" not found$|Make sure the "\w+" CRD is installed', message):
        return NO_SUCH_KIND
    message = message.removesuffix(" Use --debug flag to render out invalid YAML")
    return message if len(message) <= 280 else f"{message[:100]} … {message[-175:]}"


def needs_operator(result: Object) -> bool:
    """A kind of a built-in group is misspelt, or has a version that Kubernetes has dropped."""
    is_unknown = result.get("status") == "SyncFailed" and shortened(result["message"]) == NO_SUCH_KIND
    return is_unknown and not BUILT_IN.fullmatch(result.get("group") or "core")


def advice_on_kind(result: Object) -> str:
    if not needs_operator(result):
        return ""
    kind = "/".join(result[key] for key in ("group", "version", "kind"))
    return f"; if production has its operator, add `{kind}` under `kinds` in stand-ins.yml"


def rejection(item: Object, operation: Object) -> str | None:
    conditions = {one["type"]: one for one in dig(item, "status", "conditions") or [] if one.get("status") != "False"}
    for kind in ("InvalidSpecError", "ComparisonError", "UnknownError", "ErrorOccurred"):
        if kind in conditions:
            return shortened(conditions[kind]["message"])
    is_retrying = operation.get("phase") == "Running" and operation.get("retryCount")
    if is_retrying or operation.get("phase") in ("Failed", "Error"):
        for one in dig(operation, "syncResult", "resources") or []:
            if one.get("status") == "SyncFailed":
                return f"{label(one)}: {shortened(one['message'])}{advice_on_kind(one)}"
            if one.get("hookType") and one.get("hookPhase") == "Failed":
                return f"its hook {label(one)} has failed: {shortened(one.get('message', ''))}"
        return shortened(operation.get("message", "the sync has failed"))
    if "wipe out" in (message := dig(conditions, "SyncError", "message") or ""):
        return shortened(message)
    return None


def awaiting_root(items: list[Object]) -> dict[str, str]:
    """The Applications that their root is about to prune, or to give another spec than the one that is rejected."""
    states = {}
    applications = [item for item in items if item["kind"] == "Application"]
    for root in applications:
        for one in resources(root):
            if one["kind"] == "Application" and one.get("status") == "OutOfSync":
                if one["name"] != root["metadata"]["name"] and (prunes(root) or not one.get("requiresPruning")):
                    states[one["name"]] = "prune" if one.get("requiresPruning") else "update"
    found = {}
    for item in applications:
        name = item["metadata"]["name"]
        if item["metadata"].get("deletionTimestamp"):
            found[name] = f"{name}: it is being deleted"
        elif states.get(name) == "prune" or name in states and rejection(item, {}):
            found[name] = f"{name}: its root is about to {states[name]} it"
    return found


def is_starting(pod: Object) -> bool:
    """Whether it should be ready, and is not."""
    status = pod["status"]
    has_ended = pod["metadata"].get("deletionTimestamp") or status.get("phase") in ("Succeeded", "Failed")
    return not has_ended and not all(one.get("ready") for one in status.get("containerStatuses") or [{}])


def is_of_job(pod: Object) -> bool:
    return any(owner["kind"] == "Job" for owner in pod["metadata"].get("ownerReferences", []))


def why_unscheduled(pod: Object) -> str:
    """The scheduler's words, if it has found no place for the pod."""
    refusals = [one for one in pod["status"].get("conditions", []) if one.get("reason") == "Unschedulable"]
    return (
        re.sub(r"^0/\d+ nodes are available: |\.? (no new claims|preemption:).*", "", refusals[0]["message"])
        if refusals
        else ""
    )


def pod_error(pod: Object) -> str | None:
    status = pod["status"]
    # A claim or a port becomes available by itself, but the node does not grow.
    if "Insufficient" in (why := why_unscheduled(pod)):
        return f"its requests do not fit on the node ({why}); give it more `cpus` or `memory` under `machines`"
    if "affinity" in why or "topology" in why:
        return f"no node of the lab suits it: {why}"
    for container in status.get("initContainerStatuses", []) + status.get("containerStatuses", []):
        waiting = dig(container, "state", "waiting") or {}
        ended = dig(container, "state", "terminated") or dig(container, "lastState", "terminated")
        # Kubernetes says Unknown of a container that ended with its machine.
        if ended and container["restartCount"] and not container["ready"] and "Unknown" not in ended.get("reason", ""):
            return f"{container['name']} exited with {ended['exitCode']}"
        if waiting.get("reason") in ("ErrImagePull", "ImagePullBackOff"):
            return (
                f"{container['image']} cannot be pulled: {waiting.get('message', '').rpartition(': ')[2]}; "
                "if it is your own image, name its Dockerfile under `images` in profile.yml"
            )
        if waiting.get("reason") not in (None, "ContainerCreating", "PodInitializing"):
            return shortened(waiting.get("message") or waiting["reason"])
    return None


def is_pod_of(resource: Object, pod: Object) -> bool:
    metadata = pod["metadata"]
    owners = [(one["kind"], one["name"]) for one in metadata.get("ownerReferences", [])]
    owners += [("Deployment", name.rpartition("-")[0]) for kind, name in owners if kind == "ReplicaSet"]
    is_named = (resource["kind"], resource["name"]) in [("Pod", metadata["name"]), *owners]
    return is_named and resource.get("namespace") == metadata["namespace"]


def judge(item: Object, operation: Object, pods: list[Object], findings: Findings, had: Sequence[str] = ()) -> None:
    """Adds the errors and the notes of one Application or ApplicationSet, which `had` some objects before the save."""
    name = item["metadata"]["name"]
    if is_refreshing(item):
        findings.is_incomplete = True
        findings.waiting.append(f"{name}: Argo CD has not compared it with Git yet")
    elif error := rejection(item, operation):
        findings.rejected.append(f"{name}: {error}")
        findings.lacks_operator |= any(map(needs_operator, dig(operation, "syncResult", "resources") or []))
    elif item["kind"] == "Application":
        results = dig(operation, "syncResult", "resources") or []
        if pruned := sorted({*had} - {*map(label, resources(item))}):
            findings.notes.append(f"{name}: pruned {', '.join(pruned)}")
        findings.awaits_sync |= not results and not is_synced(item)
        left = [label(one) for one in resources(item) if one.get("requiresPruning") and not one.get("hook")]
        if left and not prunes(item):
            findings.notes.append(f"{name}: a sync with pruning would delete {', '.join(left)}")
        judge_health(item, pods, findings)


def judge_health(item: Object, pods: list[Object], findings: Findings) -> None:
    name, health = item["metadata"]["name"], dig(item, "status", "health", "status")
    unready = [pod for pod in pods if is_starting(pod)]
    errors = [(pod, error) for pod in unready if (error := pod_error(pod))]
    for one in (one for one in resources(item) if not (one.get("requiresPruning") and prunes(item))):
        reasons = [error for pod, error in errors if is_pod_of(one, pod)]
        if reasons or dig(one, "health", "status") == "Degraded":
            reason = reasons[0] if reasons else shortened(dig(one, "health", "message") or "Degraded")
            findings.failing.append(f"{name}: {label(one)}: {reason}")
            return
    # Argo CD learns a moment later that a pod was replaced.
    for one, pod in ((one, pod) for one in resources(item) for pod in unready if is_pod_of(one, pod)):
        why = why_unscheduled(pod)
        findings.waiting.append(f"{name}: a pod of {label(one)} is not ready{why and f': {why}'}")
        return
    if health in ("Healthy", "Suspended") and is_synced(item) and not item.get("operation"):
        return
    for one in resources(item):
        state = "OutOfSync" if one.get("status") == "OutOfSync" else dig(one, "health", "status")
        if state not in (None, "Healthy", "Suspended"):
            findings.waiting.append(f"{name}: {label(one)} is {state}")
            return
    findings.waiting.append(f"{name}: {dig(item, 'status', 'operationState', 'message') or 'not synced yet'}")
