"""The types of the values that `init` reads, so that a wrong one is named and not stumbled over."""

from typing import Any

from ..kube import Object
from ..objects import is_argo

#: `str`, a list with the shape of its items, a mapping with the shapes of some keys, or None for anything.
Shape = Any

SOURCE = {
    "repoURL": str,
    "path": str,
    "chart": str,
    "directory": {},
    "plugin": {"name": str},
    "helm": {"valueFiles": [str], "values": str, "valuesObject": {}, "releaseName": str},
}
METADATA = {"name": str, "namespace": str}
DESTINATION = {"namespace": str, "server": str, "name": str}
APPLICATION = {
    "metadata": METADATA,
    "spec": {"project": str, "source": SOURCE, "sources": [SOURCE], "destination": DESTINATION},
}
GENERATOR: Object = {
    "list": {"elements": [{}]},
    "git": {"repoURL": str, "directories": [{"path": str}], "files": [{"path": str}]},
}
GENERATOR["matrix"] = GENERATOR["merge"] = {"generators": [GENERATOR]}
ARGO = {
    "Application": APPLICATION,
    "ApplicationSet": {"metadata": METADATA, "spec": {"generators": [GENERATOR], "template": APPLICATION}},
}
MANIFEST = {"apiVersion": str, "kind": str, "metadata": METADATA}
CHART = {"dependencies": [{"name": str, "repository": str}]}
KUSTOMIZATION = {
    "namespace": str,
    "helmCharts": [{"name": str, "repo": str, "valuesFile": str}],
    **{key: [str] for key in ("resources", "bases", "components")},
}
WORDS = {str: "text", dict: "a mapping", list: "a list", bool: "true or false", int: "a number", float: "a number"}


def of(item: Object) -> Shape:
    if is_argo(item):
        return ARGO.get(item["kind"], MANIFEST)
    return MANIFEST if "apiVersion" in item and "kind" in item else None


def mistake(value: Any, shape: Shape, key: str = "") -> str | None:
    """The first value of a wrong type, in words. A key without a value counts as left out."""
    if shape is None:
        return None
    expected = shape if shape is str else type(shape)
    if not isinstance(value, expected):
        advice = "; put it in quotes" if shape is str and isinstance(value, int | float) else ""
        return f"`{key}` must be {WORDS[expected]}, but is {WORDS.get(type(value), 'empty')}{advice}"
    if isinstance(value, list):
        parts = [(f"{key}[{index}]", item, shape[0]) for index, item in enumerate(value)]
    elif isinstance(value, dict):
        parts = [
            (f"{key}.{name}".lstrip("."), value[name], shape[name]) for name in shape if value.get(name) is not None
        ]
    else:
        parts = []
    return next(filter(None, (mistake(item, inner, name) for name, item, inner in parts)), None)
