"""reading REMOTES NAME: prints, as JSON, what the repository NAME in the current folder deploys.

REMOTES is a file with the URLs of `.` and of the clones beside it. ApplicationsReading.swift describes the output.
"""

import json
import re
import sys
from fnmatch import fnmatchcase
from pathlib import Path

import yaml

from ..images import full_name, repository
from ..kube import Object, dig
from ..objects import is_argo
from ..project import Remote
from . import charts, needs, skipping
from .beside import Surroundings, is_lan
from .roots import Roots
from .tree import Application, Repositories, Tree

PUBLIC_FORGES = {"github.com", "gitlab.com", "codeberg.org", "bitbucket.org"}
#: Where the images of a chart that could not be read usually are.
COMMON_REGISTRIES = {"docker.io", "ghcr.io", "quay.io", "registry.k8s.io"}


def argo_namespace(found: list[Application]) -> str:
    """That of the Applications, which may be named only by the root that sends them there."""
    written = (dig(one.item, "metadata", "namespace") for one in found)
    parents = (one.namespace for one in found if any(map(is_argo, one.rendered.objects)) and one.namespace != "default")
    return next((name for name in (*written, *parents) if name and "{{" not in name), "argocd")


def images_of(application: Application) -> set[str]:
    """Values may name what could not be rendered, but they may lack the tag that a template adds."""
    rendered = set(skipping.images(application.rendered.objects))
    named = skipping.images(application.rendered.values)
    return rendered | {image for image in named if repository(image) not in map(repository, rendered)}


def read_repository(top: Path, remotes: dict[str, list[str]], name: str) -> Object:
    repositories = Repositories(top, remotes, name)
    tree = Tree(repositories)
    roots, others = tree.roots()
    first = [item for root in roots for item in tree.objects_of(root)]
    own_url = next(filter(Remote.parse, remotes["."]), f"https://git.invalid/{name}")
    made = [] if roots or tree.files.problems else charts.applications(tree.files, own_url)
    found = list(tree.follow(first + made, {}).values())
    deployed = [one for one in found if not one.skipped]
    if not any(folder == "." for _, folder in repositories.used.values()):
        repositories.locate(own_url)

    tofu = Roots(repositories)
    beside = Surroundings(deployed, found, tofu.blocks)
    postgres, (buckets, unclear) = beside.postgres_hosts(), beside.buckets()
    served = {*postgres, *(re.split("[:/]+", url)[1] for url in buckets), *(one.host for one in repositories.used)}
    addresses = beside.addresses()

    production = needs.served_domains(found)

    def is_productions(place: str) -> bool:
        host = re.split("[:/]", place)[0]
        return is_lan(host) or any(fnmatchcase(host, pattern) for pattern in production)

    def is_published(image: str) -> bool:
        return any(repository(full_name(image)).partition("/")[2] == remote.path for remote in repositories.used)

    production |= {remote.host for remote in repositories.used if not is_productions(remote.host)} - PUBLIC_FORGES
    images = {image for one in deployed for image in images_of(one)}
    upstream = {url for one in deployed for url in one.rendered.upstream.values()}
    hosts = {host for host in map(needs.host_of, images | upstream) if host and not is_productions(host)}
    # GitHub Pages has only the index of a chart repository.
    hosts |= {"github.com" for host in hosts if host.endswith(".github.io")}
    foreign = {url: remote for url in repositories.foreign & upstream if (remote := Remote.parse(url))}
    to_clone = {url for url, remote in foreign.items() if is_productions(remote.host) or remote.scheme == "ssh"}
    secrets, in_vault = needs.secrets(deployed, has_roles=tofu.has_roles)
    return {
        "roots": [str(root.relative_to(top)) for root in roots],
        "ofCharts": yaml.safe_dump_all(made, sort_keys=False),
        "otherRoots": [str(root.relative_to(top)) for root in others],
        "namespace": argo_namespace(found),
        "repositories": dict(repositories.used.values()),
        "foreign": sorted(foreign.keys() - to_clone),
        "toClone": sorted(to_clone),
        "deployed": sorted(one.name for one in deployed),
        "skip": {one.name: one.skipped for one in found if one.skipped},
        "doubtful": {
            f"{one.name} runs {part}": reason
            for one in deployed
            for part, reason in skipping.parts(one.rendered).items()
            if reason
        },
        "problems": list(tree.files.problems),
        "unread": sorted(tree.unread),
        "production": sorted(production),
        "networks": sorted({*addresses, *filter(is_lan, served)}),
        "unreachable": {address: users for address, users in addresses.items() if address not in served},
        "hosts": sorted(hosts | (COMMON_REGISTRIES if upstream else set())),
        "ownImages": sorted(filter(is_productions, images)),
        "publishedImages": sorted(image for image in images if is_published(image) and not is_productions(image)),
        "secrets": secrets,
        "inVault": in_vault,
        "kinds": needs.kinds(deployed),
        "middlewares": needs.middlewares(deployed),
        "projects": needs.projects(found),
        "vaultService": needs.vault_service(found),
        "vaultFolders": tofu.of_vault,
        "postgresFolders": tofu.of_postgres,
        "postgresHosts": postgres,
        "leftOut": tofu.left_out,
        "variables": tofu.variables,
        "buckets": buckets,
        "unclearBuckets": unclear,
    }


if __name__ == "__main__":
    json.dump(read_repository(Path.cwd(), json.loads(Path(sys.argv[1]).read_text()), sys.argv[2]), sys.stdout)
