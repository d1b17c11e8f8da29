"""Follows the references of each VaultStaticSecret and VaultDynamicSecret, by the operator's rules."""

from dataclasses import dataclass

from ..access import Access
from ..kube import Failure, Kube, Object, dig, name_of
from . import fields

VSO = "secrets.hashicorp.com/v1beta1"
SECRET_KINDS = ("VaultStaticSecret", "VaultDynamicSecret")


def label(item: Object) -> str:
    return f"{item['kind']} {name_of(item)}"


@dataclass
class Source:
    """One of those objects, with all that it refers to."""

    item: Object
    access: Access
    #: The patterns for the Secret's keys, as `includes` and `excludes`.
    filters: dict[str, list[str]]

    @property
    def spec(self) -> Object:
        return dict(self.item["spec"])

    @property
    def is_dynamic(self) -> bool:
        return bool(self.item["kind"] == "VaultDynamicSecret")

    @property
    def destination(self) -> str:
        return f"{self.access.namespace}/{self.spec['destination']['name']}"


class Sources:
    """One reading of the cluster. `home` is the operator's namespace in production, if that is known."""

    def __init__(self, kube: Kube, home: str | None) -> None:
        self.kube, self.home = kube, home
        self.listed: dict[str, dict[str, Object]] = {}
        self.usable: list[Source] = []
        self.refused: list[str] = []
        #: What the lab cannot check.
        self.unchecked: list[str] = []
        #: The fields that have no effect on the stand-in.
        self.remarks: list[str] = []
        for item in [item for kind in SECRET_KINDS for item in self.all(kind).values()]:
            try:
                self.check_fields(item)
                if access := self.access(item):
                    self.usable.append(Source(item, access, self.filters(item)))
                else:
                    self.unchecked.append(
                        f"{label(item)} is not checked, since it has no VaultAuth with a `kubernetes` login"
                    )
            except Failure as error:
                self.refused.append(f"{label(item)}: {error}")

    def all(self, kind: str) -> dict[str, Object]:
        if kind not in self.listed:
            self.listed[kind] = {name_of(item): fields.without_nulls(item) for item in self.kube.all(VSO, kind)}
        return self.listed[kind]

    def check_fields(self, item: Object) -> None:
        remarks = fields.remarks(item.setdefault("spec", {}), fields.KINDS[item["kind"]])
        self.remarks += [line for remark in remarks if (line := f"{label(item)}: {remark}") not in self.remarks]

    def follow(self, field: str, kind: str, name: str, namespace: str) -> Object:
        """The object that a field in a namespace names."""
        name = name if "/" in name else f"{namespace}/{name}"
        if not (item := self.all(kind).get(name)):
            there = ", ".join(self.all(kind)) or "none"
            raise Failure(f"its {field} names {name}, but there is no such {kind} (found: {there})")
        try:
            self.check_fields(item)
        except Failure as error:
            raise Failure(f"in {label(item)}, {error}") from None
        if kind in ("VaultAuth", "VaultAuthGlobal") and item["metadata"]["namespace"] != namespace:
            allowed = item["spec"].get("allowedNamespaces", [])
            if allowed != ["*"] and namespace not in allowed and name != self.default(kind):
                raise Failure(f"{label(item)} does not have {namespace} among its allowedNamespaces")
        return item

    def default(self, kind: str) -> str | None:
        """The name of the object that serves all namespaces: `default` in the operator's own."""
        names = [name for name in self.all(kind) if name.endswith("/default")]
        if self.home:
            return f"{self.home}/default" if names else None
        if names:
            self.unchecked.append(f"{kind} {names[0]} is the default only if production's operator is in its namespace")
        return next(iter(names), None)

    def inherited(self, auth: Object) -> Object:
        """The spec of a VaultAuth's VaultAuthGlobal."""
        if (reference := auth["spec"].get("vaultAuthGlobalRef")) is None:
            return {}
        own, kind = auth["metadata"]["namespace"], "VaultAuthGlobal"
        name = f"{reference.get('namespace') or own}/{reference.get('name') or 'default'}"
        if not reference.get("name"):
            if not reference.get("allowDefault"):
                raise Failure(f"the vaultAuthGlobalRef of {label(auth)} needs `name` or `allowDefault`")
            if not reference.get("namespace") and name not in self.all(kind):
                name = self.default(kind) or name
        return dict(self.follow("vaultAuthGlobalRef", kind, name, own)["spec"])

    def login(self, auth: Object) -> Object | None:
        """The settings for a VaultAuth's login; None if it has another method."""
        spec, shared = auth["spec"], self.inherited(auth)
        login: Object = {"method": shared.get("defaultAuthMethod"), "mount": shared.get("defaultMount")}
        for layer in (shared, shared.get("kubernetes", {}), spec, spec.get("kubernetes", {})):
            login |= {key: value for key, value in layer.items() if value}
        if login["method"] not in ("kubernetes", None):
            return None
        if missing := [key for key in ("method", "mount", "role", "serviceAccount") if not login.get(key)]:
            raise Failure(f"{label(auth)} has no `{missing[0]}`, for which the operator has no default")
        if name := login.get("vaultConnectionRef"):
            # The operator's chart, which is not deployed, may bring the default one, or all of them.
            if self.all("VaultConnection") and name.rpartition("/")[2] != "default":
                self.follow("vaultConnectionRef", "VaultConnection", name, auth["metadata"]["namespace"])
            else:
                self.unchecked.append(f"{label(auth)}: its VaultConnection {name} is not checked")
        return login

    def access(self, item: Object) -> Access | None:
        spec, namespace = item["spec"], item["metadata"]["namespace"]
        field = "vaultAuthRef" if spec.get("vaultAuthRef") else "empty vaultAuthRef"
        name = spec.get("vaultAuthRef") or self.default("VaultAuth")
        if not name or not (login := self.login(self.follow(field, "VaultAuth", name, namespace))):
            return None
        writes = spec.get("params") or spec.get("requestHTTPMethod") in ("POST", "PUT")
        return Access(
            namespace,
            login["serviceAccount"],
            f"auth/{login['mount']}",
            login["role"],
            f"{spec['mount']}/{'data/' if spec.get('type') == 'kv-v2' else ''}{spec['path']}",
            audiences=tuple(login.get("audiences", [])),
            seconds=login.get("tokenExpirationSeconds", 600),
            capability="update" if writes else "read",
        )

    def filters(self, item: Object) -> dict[str, list[str]]:
        own = dig(item, "spec", "destination", "transformation") or {}
        filters = {key: list(own.get(key, [])) for key in ("includes", "excludes")}
        for reference in own.get("transformationRefs", []):
            namespace = reference.get("namespace") or item["metadata"]["namespace"]
            shared = self.follow("transformationRefs", "SecretTransformation", reference["name"], namespace)
            for key, patterns in filters.items():
                if not reference.get(f"ignore{key.title()}"):
                    patterns += shared["spec"].get(key, [])
        return filters
