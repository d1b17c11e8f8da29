"""Configures Vault and PostgreSQL from the project's roots, policies and stand-ins."""

import time

from . import tofu, vault
from .kube import Kube, Object, dig
from .project import Project, digest, recall, remembered


def configure(kube: Kube, project: Project) -> None:
    """Does what has changed. A root that fails stops nothing else; `tofu.errors` names it."""
    roots = tofu.roots(project)
    resources = [block for root in roots for block in root.all_blocks if block.kind == "resource"]
    policies, values = vault.policies(project), project.stand_ins["vault"]
    inputs = digest([policies, values, [root.inputs for root in roots]])
    if recall("servers").get("inputs") == inputs and not tofu.errors():
        return
    with remembered("servers") as last:
        last["inputs"] = None

    def made_by_roots(kind: str, key: str) -> set[str | None]:
        return {block.text(key) for block in resources if block.labels[:1] == [kind]}

    def put_stand_ins(awaited: set[str | None]) -> None:
        for place, data in values.items():
            vault.put(place, data, may_mount=not awaited & {None, place.partition("/")[0]})

    if "kubernetes" not in made_by_roots("vault_auth_backend", "type"):
        vault.enable_logins()
    for name, policy in policies.items():
        vault.request(f"sys/policies/acl/{name}", {"policy": policy})
    # A root may read a stand-in, or make its mount. None is a mount whose path only OpenTofu can compute.
    mounts = made_by_roots("vault_mount", "path")
    tofu.apply_changed(roots, before_each=lambda: put_stand_ins(mounts))
    put_stand_ins(mounts if tofu.errors() else set())
    vault.connect_to_cluster(kube)
    with remembered("servers") as last:
        last.update(inputs=inputs, configured=time.time())


def retry(kube: Kube, project: Project, applications: list[Object]) -> None:
    """Tries a root that could not reach a server again, whenever other Applications have become healthy."""
    if not any(map(tofu.UNREACHABLE.search, tofu.errors())):
        return
    healthy = [one["metadata"]["name"] for one in applications if dig(one, "status", "health", "status") == "Healthy"]
    with remembered("retried") as last:
        is_news, last["healthy"] = not {*healthy} <= {*last.get("healthy", [])}, healthy
    if is_news:
        configure(kube, project)
