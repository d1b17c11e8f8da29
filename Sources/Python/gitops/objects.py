"""The objects that the lab needs beside those in Git: Argo CD's settings, the stand-ins and the root Applications."""

import json
import re
from collections.abc import Iterator
from pathlib import Path

from . import documents, node
from .kube import NODE, Failure, Kube, Object, dig, mappings, new, path_of, plural, secret
from .project import ARGO, LAB, Project, digest, recall, remembered

ARGO_KINDS = ("AppProject", "Application", "ApplicationSet")


def apply_changed(kube: Kube, group: str, items: list[Object]) -> None:
    """Applies what differs from the last call for this group, and deletes what is no longer in it."""
    with remembered(group) as applied:
        for url in applied.keys() - {path_of(item) for item in items}:
            if "/namespaces/" in url:
                kube.delete(url)
            del applied[url]
        for item in items:
            if applied.get(path_of(item)) != digest(item):
                if namespace := item["metadata"].get("namespace"):
                    kube.apply(new("v1", "Namespace", namespace))
                kube.apply(item)
                applied[path_of(item)] = digest(item)


def of_argo(project: Project) -> Iterator[Object]:
    labels = {"app.kubernetes.io/part-of": "argocd"}
    noisy = {
        "apiGroups": ["", "discovery.k8s.io", "coordination.k8s.io"],
        "kinds": ["Endpoints", "EndpointSlice", "Lease"],
    }
    settings = {"kustomize.buildOptions": "--enable-helm", "resource.exclusions": json.dumps([noisy])}
    # The lab's Traefik has no plugins, so the API server takes them out (objects.yaml.j2).
    settings["resource.customizations.ignoreDifferences.traefik.io_Middleware"] = "jsonPointers: [/spec/plugin]"
    # No operator writes the status of these.
    for group, _, kind in (name.split("/") for name in project.stand_ins["kinds"]):
        settings[f"resource.customizations.health.{group}_{kind}"] = 'return {status = "Healthy"}'
    yield new("v1", "ConfigMap", f"{project.namespace}/argocd-cm", metadata={"labels": labels}, data=settings)
    yield secret(f"{project.namespace}/argocd-secret", {"server.secretkey": "no web server runs"}, labels=labels)
    anything = {
        "sourceRepos": ["*"],
        "destinations": [{"server": "*", "namespace": "*"}],
        "clusterResourceWhitelist": [{"group": "*", "kind": "*"}],
    }
    for name in ["default", *project.stand_ins["projects"]]:
        yield new(ARGO, "AppProject", f"{project.namespace}/{name}", spec=anything)
    for own in project.repositories:
        if own.remote.scheme == "ssh":
            login = {"url": own.url, "sshPrivateKey": Path("/safe/ssh/id_ed25519").read_text()}
            name = f"{project.namespace}/repository-{digest(own.url)[:8]}"
            yield secret(name, login, labels={"argocd.argoproj.io/secret-type": "repository"})


def stand_ins(project: Project) -> Iterator[Object]:
    for name, values in project.stand_ins["secrets"].items():
        yield secret(name, values)
    for name in project.stand_ins["middlewares"]:
        # Traefik joins namespace and name with a hyphen, so any split gives the same middleware.
        if match := re.fullmatch(r"(kube-system|[^-]+)-(.+)@kubernetescrd", name):
            yield new("traefik.io/v1alpha1", "Middleware", f"{match[1]}/{match[2]}", spec=node.passing(name))
    versions: dict[tuple[str, str], list[str]] = {}
    for group, version, kind in (name.split("/") for name in project.stand_ins["kinds"]):
        versions.setdefault((group, kind), []).append(version)
    for (group, kind), names in versions.items():
        schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
        spec = {
            "group": group,
            "scope": "Cluster" if re.match(r"Cluster.|.+Class$", kind) else "Namespaced",
            "names": {"kind": kind, "plural": plural(kind)},
            "versions": [
                {"name": name, "served": True, "storage": name == names[0], "schema": schema} for name in names
            ],
        }
        metadata = {"annotations": {"api-approved.kubernetes.io": "unapproved, a stand-in"}}
        name = f"{plural(kind)}.{group}"
        yield new("apiextensions.k8s.io/v1", "CustomResourceDefinition", name, metadata=metadata, spec=spec)


def skipped_classes(project: Project) -> Iterator[Object]:
    """The storage classes of skipped Applications, since only its provisioner says what a class gives."""
    from .reading import fields

    for application in fields.applications(LAB, recall("project")) if project.skip else ():
        for item in application.rendered.objects if project.skips(application.item) else ():
            if item.get("kind") == "StorageClass" and item.get("provisioner"):
                yield item | {"metadata": {"name": item["metadata"]["name"]}}


def of_vault(project: Project) -> Iterator[Object]:
    if name := project.vault_service:
        ports = [{"name": "http", "port": 8200}]
        yield new("v1", "Service", name, spec={"ports": ports})
        metadata = {"labels": {"kubernetes.io/service-name": name.split("/")[1]}}
        target = {"addressType": "IPv4", "endpoints": [{"addresses": [NODE]}], "ports": ports}
        yield new("discovery.k8s.io/v1", "EndpointSlice", name, metadata=metadata, **target)


def is_argo(item: Object) -> bool:
    return item.get("apiVersion") == ARGO and item.get("kind") in ARGO_KINDS


def argo_objects(items: list[Object]) -> Iterator[Object]:
    """Argo CD's objects among some documents, also those in the values of its chart `argocd-apps`."""
    for item in mappings(items):
        if is_argo(item) and isinstance(item.get("spec"), dict) and dig(item, "metadata", "name"):
            yield item
        for kind, mark in (("Application", "destination"), ("ApplicationSet", "generators")):
            named = item.get(plural(kind))
            for name, spec in named.items() if isinstance(named, dict) else []:
                if dig(spec, mark) and (dig(spec, "source") or dig(spec, "sources") or dig(spec, "template")):
                    fields = {key: value for key, value in spec.items() if key not in ("namespace", "finalizers")}
                    yield new(ARGO, kind, f"{spec.get('namespace', '')}/{name}", spec=fields)


def roots(project: Project) -> Iterator[Object]:
    """The objects in each root that is a file, and a new Application for each that is a folder."""
    for root in project.roots:
        place = LAB / root
        items = [application_for(root, project)] if place.is_dir() else documents.load(place, root)
        if not (found := list(argo_objects(items))):
            raise Failure(f"{root} is under `gitops.roots`, but has no Application, ApplicationSet or AppProject")
        for item in found:
            yield item | {"metadata": item["metadata"] | {"namespace": project.namespace}}


def application_for(root: str, project: Project) -> Object:
    folder = LAB / root
    around = [own for own in project.repositories if folder.is_relative_to(own.folder)]
    if not around:
        raise Failure(f"the root {root} is in no folder of `gitops.repositories`")
    own = max(around, key=lambda own: len(own.folder.parts))
    spec = {
        "project": "default",
        "source": {"repoURL": own.url, "targetRevision": "HEAD", "path": str(folder.relative_to(own.folder))},
        "destination": {"server": "https://kubernetes.default.svc", "namespace": project.namespace},
        "syncPolicy": {"automated": {"prune": True, "selfHeal": True}},
    }
    return new(ARGO, "Application", project.name_of(root), spec=spec)
