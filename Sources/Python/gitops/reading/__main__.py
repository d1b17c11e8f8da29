"""reading REMOTES NAME: prints, as JSON, what the repository NAME in the current folder deploys.

REMOTES is a file with the URLs of `.` and of the clones beside it. ApplicationsReading.swift describes the output.
"""

import json
import re
import sys
from fnmatch import fnmatchcase
from pathlib import Path

from ..kube import Object, dig
from ..objects import argo_objects
from ..project import Remote
from . import needs
from .tree import Repositories, Tree

PUBLIC_FORGES = {"github.com", "gitlab.com", "codeberg.org", "bitbucket.org"}
#: Where the images of a chart that could not be read usually are.
COMMON_REGISTRIES = {"docker.io", "ghcr.io", "quay.io", "registry.k8s.io"}


def read_repository(top: Path, remotes: dict[str, list[str]], name: str) -> Object:
    repositories = Repositories(top, remotes, name)
    tree = Tree(repositories)
    roots, others = tree.roots()
    first = [item for root in roots for item in argo_objects(tree.objects_of(root))]
    found = list(tree.follow(first, {}).values())
    deployed = [one for one in found if not one.skipped]
    if not any(folder == "." for _, folder in repositories.used.values()):
        repositories.locate(next(filter(Remote.parse, remotes["."]), f"https://git.invalid/{name}"))

    production = needs.served_domains(found)

    def is_productions(place: str) -> bool:
        return any(fnmatchcase(re.split("[:/]", place)[0], pattern) for pattern in production)

    production |= {remote.host for remote in repositories.used if not is_productions(remote.host)} - PUBLIC_FORGES
    images = set(needs.images(deployed))
    upstream = {url for one in deployed for url in one.rendered.upstream.values()}
    hosts = {host for host in map(needs.host_of, images | upstream) if host and not is_productions(host)}
    # GitHub Pages has only the index of a chart repository.
    hosts |= {"github.com" for host in hosts if host.endswith(".github.io")}
    secrets, in_vault = needs.secrets(deployed)
    return {
        "roots": [str(root.relative_to(top)) for root in roots],
        "otherRoots": [str(root.relative_to(top)) for root in others],
        "namespace": next(filter(None, (dig(item, "metadata", "namespace") for item in first)), "argocd"),
        "repositories": dict(repositories.used.values()),
        "foreign": sorted(repositories.foreign & upstream),
        "deployed": sorted(one.name for one in deployed),
        "skip": {one.name: one.skipped for one in found if one.skipped},
        "unread": sorted(tree.unread),
        "production": sorted(production),
        "hosts": sorted(hosts | (COMMON_REGISTRIES if upstream else set())),
        "ownImages": sorted(filter(is_productions, images)),
        "secrets": secrets,
        "inVault": in_vault,
        "kinds": needs.kinds(deployed),
        "middlewares": needs.middlewares(deployed),
        "projects": needs.projects(found),
        "vaultService": needs.vault_service(found),
        "vaultFolders": list(needs.vault_folders(top)),
    }


if __name__ == "__main__":
    json.dump(read_repository(Path.cwd(), json.loads(Path(sys.argv[1]).read_text()), sys.argv[2]), sys.stdout)
