"""Every field of the operator's published definitions, with its type and whether the stand-in follows it."""

import re
from collections.abc import Iterator
from typing import Any

from ..kube import Failure, Object

#: In place of a type, for a field that has no effect in the lab. A text in that place is a pattern.
UNUSED = None
DURATION = r"[0-9]+(\.[0-9]+)?[smh]"
METHOD = "kubernetes|jwt|appRole|aws|gcp"
TYPES = {str: "a text", bool: "true or false", dict: "a mapping", list: "a list"}


def unused(*names: str) -> Object:
    return dict.fromkeys(names, UNUSED)


# A name with `!` is required.
FILTERS: Object = {"excludes": [str], "includes": [str], "templates": UNUSED}
REFERENCE = {"name!": str, "namespace": str, "ignoreExcludes": bool, "ignoreIncludes": bool, "templateRefs": UNUSED}
SECRET: Object = {
    "destination!": {
        "name!": str,
        "annotations": dict,
        "create": bool,
        "labels": dict,
        "overwrite": bool,
        "transformation": FILTERS | {"excludeRaw": bool, "transformationRefs": [REFERENCE]},
        "type": str,
    },
    "mount!": str,
    "path!": str,
    "namespace": UNUSED,
    "refreshAfter": DURATION,
    "rolloutRestartTargets": [{"kind!": "Deployment|DaemonSet|StatefulSet|argo.Rollout", "name!": str}],
    "vaultAuthRef": str,
}
ACCOUNT: Object = {"audiences": [str], "role": str, "serviceAccount": str, "tokenExpirationSeconds": range(600, 2**32)}
AUTH: Object = {
    "allowedNamespaces": [str],
    "vaultConnectionRef": str,
    **unused("appRole", "aws", "gcp", "headers", "jwt", "params"),
}
KINDS: dict[str, Object] = {
    "VaultStaticSecret": {
        **SECRET,
        "type!": "kv-v1|kv-v2",
        "hmacSecretData": bool,
        "syncConfig": {"instantUpdates": UNUSED},
        "version": range(2**32),
    },
    "VaultDynamicSecret": {
        **SECRET,
        "allowStaticCreds": bool,
        "params": dict,
        "renewalPercent": range(91),
        "requestHTTPMethod": "GET|POST|PUT",
        "revoke": bool,
    },
    "VaultAuth": {
        **AUTH,
        "kubernetes": ACCOUNT,
        "method": METHOD,
        "mount": str,
        "vaultAuthGlobalRef": {"allowDefault": bool, "mergeStrategy": UNUSED, "name": str, "namespace": str},
        **unused("namespace", "storageEncryption"),
    },
    "VaultAuthGlobal": {
        **AUTH,
        "defaultAuthMethod": METHOD,
        "defaultMount": str,
        "defaultVaultNamespace": UNUSED,
        "kubernetes": ACCOUNT | {"mount": str} | unused("headers", "namespace", "params"),
    },
    "SecretTransformation": FILTERS | unused("sourceTemplates"),
    "VaultConnection": unused(
        "address!", "caCertPath", "caCertSecretRef", "headers", "skipTLSVerify", "timeout", "tlsServerName"
    ),
}


def remarks(value: Any, form: Any, place: str = "spec") -> Iterator[str]:
    """Names each field that has no effect, and fails for one that the definition refuses."""
    if form is UNUSED:
        if value:
            yield f"the lab does not implement `{place}`"
    elif isinstance(form, str):
        if not re.fullmatch(form, str(value)):
            raise Failure(f"`{place}` is {value}, but must match {form}")
    elif isinstance(form, range):
        if type(value) is not int or value not in form:
            raise Failure(f"`{place}` must be a number from {form[0]} to {form[-1]}")
    elif not issubclass(type(value), kind := form if isinstance(form, type) else type(form)):
        raise Failure(f"`{place}` must be {TYPES[kind]}")
    elif isinstance(form, list):
        for index, part in enumerate(value):
            yield from remarks(part, form[0], f"{place}[{index}]")
    elif isinstance(form, dict):
        for name in sorted(value.keys() - {key.rstrip("!") for key in form}):
            yield f"the operator has no field `{place}.{name}`"
        for key, inner in form.items():
            if (name := key.rstrip("!")) in value:
                yield from remarks(value[name], inner, f"{place}.{name}")
            elif name != key:
                raise Failure(f"`{place}.{name}` is missing")


def without_nulls(value: Any) -> Any:
    """With the real definitions, the API server drops these."""
    if isinstance(value, dict):
        return {key: without_nulls(part) for key, part in value.items() if part is not None}
    return list(map(without_nulls, value)) if isinstance(value, list) else value
