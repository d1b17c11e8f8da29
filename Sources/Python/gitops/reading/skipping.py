"""Recognises the Applications that a sandbox should not deploy."""

import re

from ..kube import dig
from .render import Rendered

VAULT = "the base has Vault"
REASONS = {
    r"image-updater|renovate|kargo": "it writes to your repositories",
    r"argo-?cd(?!-apps)": "the base has Argo CD",
    r"cilium|calico|tigera|flannel|multus": "the base has a pod network",
    r"longhorn|rook|ceph|openebs|csi|local-path|nfs|piraeus": "the base gives each claim a volume",
    r"metallb|kube-vip|purelb": "the base gives each LoadBalancer an address",
    r"traefik|ingress-nginx|nginx-ingress|haproxy-ingress": "the base has Traefik",
    r"coredns": "the base has DNS",
    r"^(hashicorp-)?vault$|^openbao$": VAULT,
    r"metrics-server|device-plugins?|gpu-operator|nvidia": "it needs a real node",
    r"cert-manager|acme|letsencrypt": "it orders public certificates",
    r"cloudflared|tunnel|tailscale|wireguard|netbird|zerotier|ngrok|newt": "it opens a tunnel",
    r"external-dns|ddns|ddclient|dyndns": "it writes DNS records",
    r"velero|k8up|volsync|restic|kopia|backups?|offsite": "it writes backups",
    r"kured|system-upgrade|tuppr": "it reboots or upgrades nodes",
    r"crossplane": "it changes cloud resources",
    r"sealed-secrets|sops|external-secrets|1password|onepassword": "it needs production's keys",
}
WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet", "CronJob", "Job")


def reason_for(name: str) -> str | None:
    return next((reason for words, reason in REASONS.items() if re.search(rf"\b({words})\b", name)), None)


def reason(name: str, rendered: Rendered) -> str | None:
    """Judges by its name, or else by all that it runs: an app with a backup job is still an app."""
    workloads = [str(dig(item, "metadata", "name")) for item in rendered.objects if item.get("kind") in WORKLOADS]
    reasons = [reason_for(part) for part in [*rendered.upstream, *workloads]]
    # One that only makes other objects, such as Applications or Middlewares, replaces nothing.
    if not reasons and rendered.objects:
        return None
    by_parts = "; ".join(dict.fromkeys(filter(None, reasons))) if all(reasons) else None
    return reason_for(name) or by_parts or None
