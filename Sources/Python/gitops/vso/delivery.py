"""Keeps one Secret valid: renews its token and its lease, and replaces them when Vault does not extend them."""

import math
import time
from contextlib import suppress

from .. import vault
from ..kube import Failure, Kube, Object, dig, path_of, secret
from ..project import digest
from . import destination
from .sources import Source, label

#: The seconds until the next attempt after an error. Each failed read makes the wait longer, up to a limit. These are
#: the operator's defaults, without its random spread, so that a drill can be repeated.
RETRY, BACK_OFF_FACTOR, LONGEST_BACK_OFF = 5.0, 1.5, 60.0
#: The same while the lab is being deployed or restored, which is no part of a recovery.
HURRIED_RETRY = 2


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
        self.login_due = self.answer_due = self.failed_at = 0.0
        #: The seconds to wait after the last error, and after the next failed read.
        self.delay = self.back_off = RETRY
        #: The lease that is in the Secret, also while a new one has to be fetched.
        self.lease = ""
        self.has_secret = False
        #: A digest of the Secret's data.
        self.delivered = ""
        self.error = ""

    def update(self, source: Source) -> None:
        """Any change of an annotation or a label makes the operator read from Vault at once."""
        old, new = self.source.item["metadata"], source.item["metadata"]
        if any(old.get(key, {}) != new.get(key, {}) for key in ("annotations", "labels")):
            self.answer, self.delay = {}, 0
        self.source = source

    def advance(self, hurries: bool) -> None:
        """Does what is due."""
        if self.error and self.keeps_waiting(min(self.delay, HURRIED_RETRY) if hurries else self.delay):
            return
        self.delay = RETRY
        try:
            found = destination.current(self.kube, self.source)
            self.has_secret = bool(found)
            if not self.keep_login():
                self.log_in()
            if not found or not self.keep_answer():
                self.deliver(found.get("data", {}) if found else None)
            self.error, self.back_off = "", RETRY
        except Failure as error:
            self.error, self.failed_at = f"{label(self.source.item)}: {error}", time.monotonic()

    def keeps_waiting(self, seconds: float) -> bool:
        """The wait after an error ends early if the token ends, or if the Secret is deleted."""
        if time.monotonic() >= self.failed_at + seconds or (self.login and not self.keep_login()):
            return False
        return not self.has_secret or bool(self.kube.find(secret(self.source.destination, {})))

    def extends(self, lease: Object, path: str, **body: str) -> bool:
        """Whether Vault has renewed a token or a lease for its whole duration."""
        seconds = lease["lease_duration"]
        try:
            answer = vault.request(path, {"increment": seconds, **body}, self.login["client_token"])
        except Failure:
            return False
        return bool((answer.get("auth") or answer)["lease_duration"] >= seconds)

    def keep_login(self) -> bool:
        """Whether there is a token that can stay."""
        if self.login and time.monotonic() >= self.login_due:
            if self.extends(self.login, "auth/token/renew-self"):
                self.schedule_renewal()
            else:
                # A lease ends with its token. Neither is revoked, since pods still use the lease.
                self.login, self.answer = {}, {}
        return bool(self.login)

    def log_in(self) -> None:
        with self.source.access.explaining():
            self.login = self.source.access.log_in(self.kube)
        self.schedule_renewal()

    def schedule_renewal(self) -> None:
        self.login_due = time.monotonic() + (self.login["lease_duration"] * 2 / 3 or math.inf)

    def keep_answer(self) -> bool:
        """Whether the Secret can stay as it is."""
        if not self.answer or time.monotonic() < self.answer_due:
            return bool(self.answer)
        self.answer_due = time.monotonic() + pause(self.source, self.answer)
        lease = self.answer["lease_id"]
        return bool(lease) and self.extends(self.answer, "sys/leases/renew", lease_id=lease)

    def deliver(self, old: Object | None) -> None:
        self.answer = {}
        try:
            with self.source.access.explaining():
                answer = read(self.source, self.login["client_token"])
        except Failure as error:
            self.delay, self.back_off = self.back_off, min(self.back_off * BACK_OFF_FACTOR, LONGEST_BACK_OFF)
            # Only a refusal may mean that the token is gone.
            if "permission denied" in str(error):
                self.login = {}
            raise
        try:
            data = destination.write(self.kube, self.source, answer["data"])
        except Failure:
            self.revoke(answer["lease_id"])
            raise
        is_first = old is None and not self.delivered
        if data != old and not is_first and self.source.spec.get("hmacSecretData", True):
            destination.restart_targets(self.kube, self.source)
        self.answer, self.answer_due = answer, time.monotonic() + pause(self.source, answer)
        self.delivered, self.lease = digest(data), answer["lease_id"]

    def end(self, item: Object | None) -> None:
        """Cleans up after its object has become `item`, or was deleted. Kubernetes then deletes the Secret."""
        wanted = self.source.spec["destination"]
        # The operator has a field `revoke`, but does not read it.
        if not item:
            self.revoke(self.lease)
        if (
            item
            and self.delivered
            and wanted.get("create")
            and dig(item, "spec", "destination", "name") != wanted["name"]
        ):
            self.kube.delete(path_of(secret(self.source.destination, {})))

    def revoke(self, lease: str) -> None:
        """This works only if the app's policy allows it."""
        if lease:
            with suppress(Failure):
                if not self.keep_login():
                    self.log_in()
                vault.request("sys/leases/revoke", {"lease_id": lease}, self.login["client_token"])
