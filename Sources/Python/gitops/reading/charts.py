"""Makes Applications for a repository that has only Helm charts."""

import re

from ..kube import Object, new
from ..project import ARGO
from . import shapes
from .files import Files
from .tree import ASIDE


def applications(files: Files, url: str) -> list[Object]:
    """One for each chart that can be installed, and is no part of another. It has the chart's name as its namespace."""
    folders = {file.parent.relative_to(files.top) for file in files.top.rglob("Chart.yaml")}
    found = []
    for folder in sorted(folders):
        if ASIDE.search(str(folder / "Chart.yaml")) or any(parent in folders for parent in folder.parents):
            continue
        chart = files.first(files.top / folder / "Chart.yaml", shapes.CHART)
        if chart and chart.get("type") != "library":
            name = re.sub(r"[^a-z0-9]+", "-", str(chart.get("name")).lower()).strip("-")
            spec = {
                "project": "default",
                "source": {"repoURL": url, "targetRevision": "HEAD", "path": str(folder), "helm": {"valuesObject": {}}},
                "destination": {"server": "https://kubernetes.default.svc", "namespace": name},
                "syncPolicy": {"automated": {"prune": True, "selfHeal": True}, "syncOptions": ["CreateNamespace=true"]},
            }
            found.append(new(ARGO, "Application", f"argocd/{name}", spec=spec))
    return found
