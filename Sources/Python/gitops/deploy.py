"""Gives the lab the project as it is now. Each part is done only if what it depends on has changed."""

from collections.abc import Sequence
from pathlib import Path

from . import admission, images, node, objects, postgres, releases, repositories, servers, sync, vault
from .kube import Kube, eventually
from .project import LAB, Project, if_changed

#: drillctl puts it there if the manifest has `buckets`.
BUCKETS_AUTHORITY = Path("/etc/ssl/certs/sandbox-buckets.pem")


def skip(kube: Kube, project: Project) -> None:
    admission.enforce_skips(kube, project)
    for storage_class in objects.skipped_classes(project):
        if not kube.find(storage_class):
            kube.apply(storage_class)


def deploy(kube: Kube, project: Project, drill_files: Sequence[str]) -> None:
    roots = list(objects.roots(project))
    if_changed("pulled images", None, lambda: images.restore(project))
    loaded = images.load_own(project)
    eventually("Kubernetes is ready", lambda: kube.request("GET", "/readyz"))
    settings = [*objects.of_argo(project), *objects.stand_ins(project), *objects.of_vault(project)]
    objects.apply_changed(kube, "settings", settings)
    authorities = [(LAB / file).read_text() for file in project.authorities]
    of_node = [project.repositories, project.namespace, authorities, project.stand_ins["middlewares"]]
    if_changed("node", of_node, lambda: node.configure(project))
    repositories.configure(project)
    if project.has_postgres:
        if_changed("postgres", project.postgres_hosts, lambda: postgres.start(project))
    servers.configure(kube, project)
    if_changed("Vault's key", not project.uses_vault, lambda: vault.leave_key(not project.uses_vault))
    if BUCKETS_AUTHORITY.exists():
        # The variables replace an image's own list, so the public authorities must be among these.
        trusted = [BUCKETS_AUTHORITY.with_name("ca-certificates.crt"), *(LAB / file for file in project.authorities)]
        if_changed("buckets", authorities, lambda: admission.trust_buckets(kube, trusted))
    if_changed("skip", project.skip, lambda: skip(kube, project))
    if_changed("Git", of_node, node.wait)
    releases.deliver(kube, project)
    sync.begin_save(kube)
    images.restart_pods(kube, loaded)
    repositories.push_all(project, drill_files)
    objects.apply_changed(kube, "roots", roots)
    sync.advance(kube, project)
