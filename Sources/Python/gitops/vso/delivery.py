"""Keeps one Secret valid: renews its token and its lease, and replaces them when Vault does not extend them."""

import math
import time
from contextlib import suppress

from .. import vault
from ..kube import Failure, Kube, Object, dig, path_of, secret
from ..project import digest
from . import destination
from .sources import Source, label

#: The seconds between two attempts after an error.
RETRY = 2


def read(source: Source, token: str) -> Object:
    spec = source.spec
    version = f"?version={spec['version']}" if spec.get("version") and spec.get("type") == "kv-v2" else ""
    body = spec.get("params", {}) if source.access.capability == "update" else None
    answer: Object = vault.request(source.access.path + version, body, token)
    if answer.get("data") is None:
        raise Failure("Vault's answer has no data")
    return answer


def pause(source: Source, answer: Object) -> float:
    """The seconds until the operator renews an answer of Vault, or asks again."""
    spec, written = source.spec, source.spec.get("refreshAfter", "0s")
    refresh = float(written[:-1]) * {"s": 1, "m": 60, "h": 3600}[written[-1]]
    if not source.is_dynamic:
        return refresh or (60 if spec.get("hmacSecretData", True) else math.inf)
    if spec.get("allowStaticCreds"):
        return float(answer["data"].get("ttl", math.inf)) + 0.5
    seconds = answer["lease_duration"] or refresh
    return max(float(seconds * spec.get("renewalPercent", 67) / 100), 1) if seconds else math.inf


class Delivery:
    def __init__(self, kube: Kube, source: Source) -> None:
        self.kube, self.source = kube, source
        #: Vault's `auth`, and its answer that is in the Secret. Each is empty while it has to be fetched.
        self.login: Object = {}
        self.answer: Object = {}
        self.login_due = self.answer_due = self.retry_due = 0.0
        #: A digest of the Secret's data.
        self.delivered = ""
        self.error = ""

    def advance(self) -> None:
        """Does what is due."""
        if time.monotonic() < self.retry_due:
            return
        try:
            found = destination.current(self.kube, self.source)
            self.keep_login()
            if not found or not self.keep_answer():
                self.deliver(found.get("data", {}) if found else None)
            self.error = ""
        except Failure as error:
            self.error, self.retry_due = f"{label(self.source.item)}: {error}", time.monotonic() + RETRY

    def extends(self, lease: Object, path: str, **body: str) -> bool:
        """Whether Vault has renewed a token or a lease for its whole duration."""
        seconds = lease["lease_duration"]
        try:
            answer = vault.request(path, {"increment": seconds, **body}, self.login["client_token"])
        except Failure:
            return False
        return bool((answer.get("auth") or answer)["lease_duration"] >= seconds)

    def keep_login(self) -> None:
        if self.login and time.monotonic() < self.login_due:
            return
        if not self.login or not self.extends(self.login, "auth/token/renew-self"):
            # A lease ends with its token. Neither is revoked, since pods still use the lease.
            self.login, self.answer = {}, {}
            with self.source.access.explaining():
                self.login = self.source.access.log_in(self.kube)
        self.login_due = time.monotonic() + (self.login["lease_duration"] * 2 / 3 or math.inf)

    def keep_answer(self) -> bool:
        """Whether the Secret can stay as it is."""
        if not self.answer or time.monotonic() < self.answer_due:
            return bool(self.answer)
        self.answer_due = time.monotonic() + pause(self.source, self.answer)
        lease = self.answer["lease_id"]
        return bool(lease) and self.extends(self.answer, "sys/leases/renew", lease_id=lease)

    def deliver(self, old: Object | None) -> None:
        login, self.login, self.answer = self.login, {}, {}
        # After an error here, the next attempt logs in again.
        with self.source.access.explaining():
            answer = read(self.source, login["client_token"])
        self.login = login
        try:
            data = destination.write(self.kube, self.source, answer["data"])
        except Failure:
            self.revoke(answer)
            raise
        is_first = old is None and not self.delivered
        if data != old and not is_first and self.source.spec.get("hmacSecretData", True):
            destination.restart_targets(self.kube, self.source)
        self.answer, self.answer_due = answer, time.monotonic() + pause(self.source, answer)
        self.delivered = digest(data)

    def end(self, item: Object | None) -> None:
        """Cleans up after its object has become `item`, or was deleted. Kubernetes then deletes the Secret."""
        wanted = self.source.spec["destination"]
        if not item and self.source.spec.get("revoke"):
            self.revoke(self.answer)
        if (
            item
            and self.delivered
            and wanted.get("create")
            and dig(item, "spec", "destination", "name") != wanted["name"]
        ):
            self.kube.delete(path_of(secret(self.source.destination, {})))

    def revoke(self, answer: Object) -> None:
        """This works only if the app's policy allows it."""
        if lease := answer.get("lease_id"):
            with suppress(Failure):
                vault.request("sys/leases/revoke", {"lease_id": lease}, self.login["client_token"])
