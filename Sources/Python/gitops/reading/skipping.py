"""Recognises the Applications that a sandbox should not deploy, by their images and their charts."""

import re
from collections.abc import Iterator
from typing import Any

from ..images import full_name, repository
from ..kube import dig, mappings
from .render import Rendered

VAULT = "the base has Vault"
REASONS = {
    r"image-updater|renovate|kargo": "it writes to your repositories",
    r"argo-?cd(?!-apps)": "the base has Argo CD",
    r"cilium|calico|tigera|flannel|multus": "the base has a pod network",
    r"longhorn(io)?|rook|ceph|openebs|csi|local-path|nfs|piraeus": "the base gives each claim a volume",
    r"metallb|kube-vip|purelb": "the base gives each LoadBalancer an address",
    r"traefik(?!/whoami)|ingress-nginx|nginx-ingress|haproxy-ingress": "the base has Traefik",
    r"coredns": "the base has DNS",
    r"(?<!-)(hashicorp-)?(vault|vault-k8s|openbao)$": VAULT,
    r"metrics-server|device-plugins?|gpu-operator": "it needs a real node",
    r"cert-manager": "it orders public certificates",
    r"cloudflared|cloudflare-tunnel|tailscale|wireguard|wg-easy|gluetun|netbird(io)?|zerotier|ngrok|newt|frpc": (
        "it opens a tunnel"
    ),
    r"external-dns|ddns|ddclient|dyndns": "it writes DNS records",
    r"kured|system-upgrade|tuppr": "it reboots or upgrades nodes",
    r"crossplane": "it changes cloud resources",
    r"sealed-secrets|sops|external-secrets|1password|onepassword": "it needs production's keys",
}


def reason_for(name: str) -> str | None:
    return next((reason for words, reason in REASONS.items() if re.search(rf"\b({words})\b", name)), None)


def images(value: Any) -> Iterator[str]:
    """The full names of those in some objects, values or kustomizations."""
    for part in mappings(value):
        image = part.get("image") or part.get("newName")
        tag = dig(image, "tag") or part.get("newTag")
        if dig(image, "repository"):
            image = "/".join(str(dig(image, key)) for key in ("registry", "repository") if dig(image, key))
        if isinstance(image, str) and re.fullmatch(r"\w[\w./:@-]*", image) and "//" not in image:
            yield full_name(f"{image}:{tag}" if tag and ":" not in image.rpartition("/")[2] else image)


def parts(rendered: Rendered) -> dict[str, str | None]:
    """What an Application runs, each with the reason to skip it. Only values tell what another host's chart runs."""
    running = [pod["containers"] for pod in mappings(rendered.objects) if "containers" in pod]
    paths = [repository(image).partition("/")[2] for image in images([running, rendered.upstream and rendered.values])]
    found = {path.removeprefix("library/"): reason_for(path) for path in paths}
    is_generic = {chart: bool(found) and chart in ("app-template", "common") for chart in rendered.upstream}
    return {chart: reason_for(chart) for chart in rendered.upstream if not is_generic[chart]} | found


def reason(name: str, rendered: Rendered) -> str | None:
    """All its parts must have one, since an app with a tunnel beside it is still an app.

    Its name only tells which part is the main one: Argo CD also runs Redis.
    """
    reasons = list(parts(rendered).values())
    charts = [reason_for(chart) for chart in rendered.upstream]
    if charts and all(charts) and not any("containers" in part for part in mappings(rendered.objects)):
        reasons = charts
    if reasons and all(reasons):
        return "; ".join(dict.fromkeys(filter(None, reasons)))
    return reason_for(name) if reason_for(name) in reasons else None
