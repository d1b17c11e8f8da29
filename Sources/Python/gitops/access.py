"""Logs in to Vault as each app. A running pod has its secrets already, and would fail only at its next start."""

from collections.abc import Iterator
from dataclasses import dataclass

from . import vault
from .kube import Failure, Kube, Object, dig
from .project import Project
from .status import Findings

VSO = "secrets.hashicorp.com/v1beta1"


@dataclass(frozen=True, order=True)
class Access:
    """A path that a service account must be able to read."""

    namespace: str
    account: str
    mount: str
    role: str
    path: str
    audiences: tuple[str, ...] = ()

    def log_in(self, kube: Kube) -> Object:
        """Vault's `auth` for a token that may read the path."""
        jwt = vault.account_token(kube, self.namespace, self.account, audiences=self.audiences)
        login: Object = vault.request(f"{self.mount}/login", {"role": self.role, "jwt": jwt}, token="")["auth"]
        question = {"token": login["client_token"], "paths": [self.path]}
        if "read" not in vault.request("sys/capabilities", question)["capabilities"]:
            log_out(login)
            raise Failure(f"no policy of role {self.role} allows it ({', '.join(login['policies'])})")
        return login

    def refusal(self, error: Failure) -> str:
        reason = str(error).removeprefix(f"Vault, {self.path}: ")
        return f"service account {self.namespace}/{self.account} cannot read {self.path} in Vault: {reason}"


def log_out(login: Object) -> None:
    """This also ends the token's leases."""
    vault.request("auth/token/revoke", {"token": login["client_token"]})


def of_operator(kube: Kube, project: Project, findings: Findings) -> Iterator[tuple[Object, Access]]:
    """Each VaultStaticSecret and VaultDynamicSecret with its access. One that has none is added to the findings."""
    logins = {"{namespace}/{name}".format(**item["metadata"]): item for item in kube.all(VSO, "VaultAuth")}
    for item in kube.all(VSO, "VaultStaticSecret") + kube.all(VSO, "VaultDynamicSecret"):
        spec, namespace = item.get("spec") or {}, item["metadata"]["namespace"]
        label = "{kind} {namespace}/{name}".format(kind=item["kind"], **item["metadata"])
        if reference := str(spec.get("vaultAuthRef") or ""):
            reference = reference if "/" in reference else f"{namespace}/{reference}"
        else:
            # The operator takes the one in its own namespace.
            reference = next((name for name in logins if name.endswith("/default")), "")
        login = dig(logins.get(reference), "spec") or {}
        if reference and reference not in logins:
            there = ", ".join(name for name in logins if name.startswith(f"{namespace}/")) or "none in its namespace"
            problem = f"{label}: its vaultAuthRef names {reference}, but there is no such VaultAuth (found: {there})"
            (findings.failing if project.follows_secrets else findings.notes).append(problem)
        elif user := login.get("kubernetes"):
            path = f"{spec.get('mount')}/{'data/' if spec.get('type') == 'kv-v2' else ''}{spec.get('path')}"
            account, mount = user.get("serviceAccount", "default"), f"auth/{login.get('mount', 'kubernetes')}"
            yield item, Access(namespace, account, mount, user.get("role", ""), path, tuple(user.get("audiences", [])))
        elif project.applied:
            findings.notes.append(f"{label} is not checked, since it has no VaultAuth with a `kubernetes` login")


def of_injector(pods: list[Object]) -> Iterator[Access]:
    for pod in pods:
        notes = pod["metadata"].get("annotations", {})
        for key, path in notes.items():
            if key.startswith("vault.hashicorp.com/agent-inject-secret-") and path:
                mount = notes.get("vault.hashicorp.com/auth-path", "auth/kubernetes")
                role = notes.get("vault.hashicorp.com/role", "")
                yield Access(pod["metadata"]["namespace"], pod["spec"]["serviceAccountName"], mount, role, path)


def refusals(kube: Kube, accesses: list[Access]) -> Iterator[str]:
    for access in sorted(set(accesses)):
        try:
            log_out(access.log_in(kube))
        except Failure as error:
            yield access.refusal(error)
