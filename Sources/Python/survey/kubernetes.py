"""Reads each kind of object that a Kubernetes cluster has, wherever a kubeconfig is at hand."""

import functools
import re
import time
from collections.abc import Iterator

import layouts
import manifests
import plain_values
import rbac
import secret_words
from cluster_api import Api, connected, find_kubectl
from place import KUBERNETES, POD_SUFFIX, Json, Place, TimedOut, predecessors

# These groups and kinds only record what happens, or ask for something to be done once.
RECORDS = ("coordination.k8s.io", "metrics.k8s.io", "Event", "Job", "CertificateSigningRequest")
# A kind of any other group is named with it, as in `Node.longhorn.io`.
BUILT_IN = re.compile(r"\w*|(rbac\.|flowcontrol\.)?\w+\.k8s\.io")


def stored_kinds(api: Api, place: Place) -> Iterator[tuple[str, str]]:
    """The name and the URL of each kind that is stored. A group lists its preferred version first."""
    seen = set()
    versions = [one["groupVersion"] for group in api.get("/apis")["groups"] for one in group["versions"]]
    for version in ["v1", *versions]:
        group = version.rpartition("/")[0]
        resources: list[Json] = []
        url = f"/apis/{version}" if group else "/api/v1"
        with place.reading(f"the API {version}", place=KUBERNETES):
            resources = api.get(url)["resources"] if group not in RECORDS else []
        for one in resources:
            kind = one["kind"] if BUILT_IN.fullmatch(group) else f"{one['kind']}.{group}"
            if {"list", "create"} <= set(one["verbs"]) and kind not in RECORDS and (group, kind) not in seen:
                seen.add((group, kind))
                yield kind, f"{url}/{one['name']}"


def whereabouts(volume: Json) -> dict[str, str]:
    """What a machine needs to find a volume's files."""
    spec, meta = volume["spec"], volume["metadata"]
    terms = spec.get("nodeAffinity", {}).get("required", {}).get("nodeSelectorTerms", [])
    nodes = [node for term in terms for one in term.get("matchExpressions", []) for node in one.get("values", [])]
    path = (spec.get("local") or spec.get("hostPath") or {}).get("path", "")
    names = {"volume": meta["name"], "uid": meta["uid"], "class": spec.get("storageClassName", "")}
    return names | {"path": path, "node": nodes[0] if nodes else ""}


def add_application(place: Place, name: str, spec: Json) -> Json:
    automated = spec.get("syncPolicy", {}).get("automated")
    states = []
    if automated is not None and automated.get("enabled") is not False:
        states = [
            "syncs automatically",
            automated.get("prune") and "prunes",
            automated.get("selfHeal") and "heals itself",
        ]
    sources = spec.get("sources") or [spec.get("source", {})]
    facts = {"revision": ", ".join(source.get("targetRevision") or "HEAD" for source in sources)}
    return place.add("application", name, states, place=KUBERNETES, facts=facts, isPeripheral=True)


def claim_names(place: Place, objects: list[Json]) -> dict[str, str]:
    """The old names of the claims that an operator has made again with the next number."""
    claims = {manifests.name_of(one): one["metadata"] for one in objects if one["kind"] == "PersistentVolumeClaim"}
    known = {item["name"] for item in place.earlier.values() if item["kind"] == "claim"}
    return predecessors({name for name in claims if claims[name].get("ownerReferences")} - known, known - set(claims))


def workloads_of(claim: Json, objects: list[Json]) -> str:
    """Those whose pods mount a claim. A job may mount the claims of many."""
    found = set()
    for pod in (one for one in objects if one["kind"] == "Pod" and one["spec"].get("restartPolicy") == "Always"):
        mounted = [one.get("persistentVolumeClaim", {}).get("claimName") for one in pod["spec"].get("volumes", [])]
        if pod["metadata"]["namespace"] == claim["metadata"]["namespace"] and claim["metadata"]["name"] in mounted:
            found.add(POD_SUFFIX.sub("", manifests.name_of(pod)))
    return "\n".join(sorted(found))


def jobs_of(claim: Json, objects: list[Json]) -> str:
    """The CronJobs in which a container mounts a claim."""
    found = []
    for job in (one for one in objects if one["kind"] == "CronJob"):
        pod = job["spec"]["jobTemplate"]["spec"]["template"]["spec"]
        containers = pod["containers"] + pod.get("initContainers", [])
        mounted = {mount["name"] for one in containers for mount in one.get("volumeMounts", [])}
        claims = [one.get("persistentVolumeClaim", {}) for one in pod.get("volumes", []) if one["name"] in mounted]
        if any(f"{job['metadata']['namespace']}/{one.get('claimName')}" == manifests.name_of(claim) for one in claims):
            found.append(manifests.name_of(job))
    return "\n".join(sorted(found))


def add_containers(place: Place, pod: Json) -> None:
    """Reports those that are meant to keep running. A job or a pod on its way out may mount any claim."""
    spec, meta = pod["spec"], pod["metadata"]
    has_ended = meta.get("deletionTimestamp") or pod.get("status", {}).get("phase") in ("Failed", "Succeeded")
    if spec.get("restartPolicy") == "Always" and not has_ended:
        sidecars = [one for one in spec.get("initContainers", []) if one.get("restartPolicy") == "Always"]
        # The kubelet knows a static pod by another UID than the API does.
        uid = meta.get("annotations", {}).get("kubernetes.io/config.mirror", meta["uid"])
        workload = POD_SUFFIX.sub("", manifests.name_of(pod))
        for one in spec["containers"] + sidecars:
            place.add_container(f"{uid}/{one['name']}", KUBERNETES, workload, one["name"], one["image"])


def add_main_item(place: Place, one: Json, volumes: dict[str, dict[str, str]], claims: dict[str, str]) -> Json | None:
    """Reports what an object does, if its kind has an item of its own."""
    name, spec, status = manifests.name_of(one), one.get("spec", {}), one.get("status", {})
    match one["kind"]:
        case "Node":
            return place.add("node", name, [None if spec.get("unschedulable") else "takes new pods"], place=KUBERNETES)
        case "PersistentVolumeClaim":
            volume = volumes.get(spec.get("volumeName"), {}) if status.get("phase") == "Bound" else {}
            states = ["has a volume" if volume else None]
            return place.add("claim", claims.get(name, name), states, place=KUBERNETES, about=volume)
        case "Secret" | "ConfigMap" if manifests.must_stay(one):
            kind = "secret" if one["kind"] == "Secret" else "config map"
            keys = [f"has key {key}" for key in one.get("data") or {}]
            return place.add(kind, name, keys, place=KUBERNETES, isPeripheral=True)
        case "CronJob":
            return place.add("cron job", name, [None if spec.get("suspend") else "runs"], place=KUBERNETES)
        case "Application.argoproj.io":
            return add_application(place, name, spec)
        case "Deployment" | "StatefulSet" | "DaemonSet":
            # k3s names a load balancer after the UID of its Service.
            name = re.sub(r"(/svclb-.*)-[0-9a-f]{8}$", r"\1", name)
            states = ["has a ready pod" if status.get("readyReplicas") or status.get("numberReady") else None]
            facts = {"replicas": str(spec["replicas"])} if "replicas" in spec else {}
            return place.add("workload", name, states, place=KUBERNETES, facts=facts, about={"kind": one["kind"]})
    return None


def add_fields(place: Place, one: Json, main: Json | None, names: set[str]) -> None:
    """The fields are peripheral, so they are an item of their own unless the main item is peripheral too."""
    parts = manifests.parts(one, place.is_first)
    name = f"of {one['kind']} {manifests.name_of(one)}"
    if not main:
        item = place.add("definition", name, place=KUBERNETES, parts=parts, isPeripheral=True)
    elif main.get("isPeripheral"):
        item = main
        main["parts"] = parts
        # Helm keeps its history in Secrets.
        if place.is_for_change and one["kind"] == "Secret" and not one.get("type", "").startswith("helm.sh/"):
            words = secret_words.of_data(one.get("data", {}), names)
            main["words"] = {path: own for path, own in words.items() if path in parts}
    else:
        item = place.add_within(main, "definition", name, parts=parts, isPeripheral=True)
    if place.is_for_change and one["kind"] != "Secret":
        plain_values.add(item, plain_values.of_object(manifests.fields(one["kind"], "", one)))


def claims_by_handle(objects: list[Json], old_names: dict[str, str]) -> dict[str, str]:
    """The names of the claims, by the names that a CSI driver has for their volumes."""
    drivers = {manifests.name_of(one): one["spec"].get("csi") for one in objects if one["kind"] == "PersistentVolume"}
    found = {}
    for claim in (one for one in objects if one["kind"] == "PersistentVolumeClaim"):
        if driver := drivers.get(claim["spec"].get("volumeName")):
            name = manifests.name_of(claim)
            found[driver["volumeHandle"]] = old_names.get(name, name)
    return found


def add_listed_fields(place: Place, one: Json, claim: str | None) -> bool:
    """Reports the fields that layouts.toml lists for an object, and returns whether it lists any."""
    for name in [manifests.name_of(one)] + [f"of claim {claim}"] * bool(claim):
        title = f"{one['kind']} {name}"
        if (listed := layouts.lasting_fields(title)) and not one["metadata"].get("deletionTimestamp"):
            parts = manifests.parts(one, place.is_first)
            parts = {path: value for path, value in parts.items() if re.fullmatch(listed, path)}
            item = place.add("definition", f"of {title}", place=KUBERNETES, parts=parts, isPeripheral=True)
            if place.is_for_change:
                fields = manifests.fields(one["kind"], "", one)
                plain_values.add(item, plain_values.of_fields({path: fields[path] for path in fields if path in parts}))
            return True
    return False


def read_pods(place: Place) -> None:
    """Only the containers and the claims, which is what the readers of mounts need."""
    with connected(find_kubectl()) as api:
        kinds = ["Pod", "PersistentVolumeClaim", "PersistentVolume"]
        report(place, [one | {"kind": kind} for kind in kinds for one in api.get(f"/api/v1/{kind.lower()}s")["items"]])


def read(place: Place) -> None:
    if not (kubectl := find_kubectl()):
        return
    objects = []
    with connected(kubectl) as api:
        kinds = list(stored_kinds(api, place))
        server = place.add("server", "Kubernetes", place=KUBERNETES, isPeripheral=True)
        for kind, url in kinds:
            if time.monotonic() > place.deadline:
                raise TimedOut
            listed = None
            with place.reading(f"the kind {kind}", place=KUBERNETES):
                listed = api.get(url)["items"] or []
                objects += [one | {"kind": kind} for one in listed]
            if listed is None:
                server["doubt"] = f"its objects of the kind {kind} could not be read"
        report(place, objects)
        with place.reading("the rights of its accounts", place=KUBERNETES):
            # The API server lists the kinds of a group in any order.
            custom = sorted(one for one in kinds if "." in one[0])
            own = {kind: f"{url.rpartition('/')[2]}.{kind.partition('.')[2]}" for kind, url in custom}
            rbac.report(place, objects, own, functools.partial(review, place, api))


def review(place: Place, api: Api, spec: Json) -> Json:
    if time.monotonic() > place.deadline:
        raise TimedOut
    status: Json = api.get("/apis/authorization.k8s.io/v1/subjectaccessreviews", {"spec": spec})["status"]
    return status


def report(place: Place, objects: list[Json]) -> None:
    volumes = {one["metadata"]["name"]: whereabouts(one) for one in objects if one["kind"] == "PersistentVolume"}
    claims, delivered = claim_names(place, objects), set(manifests.delivered_secrets(objects))
    handles, names = claims_by_handle(objects, claims), {one["metadata"]["name"] for one in objects}
    for one in objects:
        if one["kind"] == "Pod":
            add_containers(place, one)
        main = add_main_item(place, one, volumes, claims)
        if main and main["kind"] == "claim" and main["about"]:
            main["about"] |= {"workloads": workloads_of(one, objects), "jobs": jobs_of(one, objects)}
        if add_listed_fields(place, one, handles.get(one["metadata"]["name"])):
            continue
        if manifests.must_stay(one) and not (one["kind"] == "Secret" and manifests.name_of(one) in delivered):
            add_fields(place, one, main, names)
