"""Logs in to Vault as each app. A running pod has its secrets already, and would fail only at its next start."""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass

from . import vault
from .kube import Failure, Kube, Object, dig


@dataclass(frozen=True, order=True)
class Access:
    """A path that a service account must be able to read."""

    namespace: str
    account: str
    mount: str
    role: str
    path: str
    audiences: tuple[str, ...] = ()
    #: How long the service account's token lasts.
    seconds: int = 600
    capability: str = "read"
    #: Whether Vault's agent reads it.
    is_injected: bool = False

    def log_in(self, kube: Kube) -> Object:
        """Vault's `auth` for the service account."""
        spec = {"audiences": self.audiences, "expirationSeconds": self.seconds}
        jwt = vault.account_token(kube, self.namespace, self.account, **spec)
        return dict(vault.request(f"{self.mount}/login", {"role": self.role, "jwt": jwt}, token="")["auth"])

    def requested_path(self) -> str:
        """The path that a policy must allow. The agent adds `data/` for version 2 of the key-value store."""
        path = vault.cleaned(self.path.partition("?")[0])
        if self.is_injected:
            # The path may be in no mount.
            with suppress(Failure):
                mount = vault.request(f"sys/internal/ui/mounts/{path}")["data"]
                rest = path.removeprefix(mount["path"])
                if dig(mount, "options", "version") == "2" and not rest.startswith(("data/", "metadata/")):
                    return f"{mount['path']}data/{rest}"
        return path

    def check(self, kube: Kube) -> None:
        with self.explaining():
            login = self.log_in(kube)
            question = {"token": login["client_token"], "paths": [self.requested_path()]}
            allowed = vault.request("sys/capabilities", question)["capabilities"]
            log_out(login)
            if self.capability not in allowed:
                raise Failure(f"no policy of role {self.role} allows it ({', '.join(login['policies'])})")

    @contextmanager
    def explaining(self) -> Iterator[None]:
        try:
            yield
        except Failure as error:
            who, reason = f"{self.namespace}/{self.account}", str(error).removeprefix(f"Vault, {self.path}: ")
            raise Failure(f"service account {who} cannot {self.capability} {self.path} in Vault: {reason}") from None


def log_out(login: Object) -> None:
    """This also ends the token's leases. A batch token cannot be revoked."""
    if login["token_type"] != "batch":
        vault.request("auth/token/revoke", {"token": login["client_token"]})


def of_injector(pods: list[Object]) -> Iterator[Access]:
    for pod in pods:
        notes = pod["metadata"].get("annotations", {})
        for key, path in notes.items():
            if key.startswith("vault.hashicorp.com/agent-inject-secret-") and path:
                mount = notes.get("vault.hashicorp.com/auth-path", "auth/kubernetes")
                role = notes.get("vault.hashicorp.com/role", "")
                account = pod["spec"]["serviceAccountName"]
                yield Access(pod["metadata"]["namespace"], account, mount, role, path, is_injected=True)


def refusals(kube: Kube, accesses: list[Access]) -> Iterator[str]:
    for access in sorted(set(accesses)):
        try:
            access.check(kube)
        except Failure as error:
            yield str(error)
