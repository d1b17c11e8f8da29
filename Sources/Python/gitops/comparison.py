"""Compares a lab whose Applications are healthy with the lab before a change.

A fault, such as a disabled route, is wrong in any lab. A loss, such as a deleted claim, may be meant. `apply` has its
own judges for losses, so only `watch` looks for them here.
"""

import http.client
import time
from contextlib import suppress
from enum import StrEnum

from . import backends, ingress, mounts, pages, references, routers
from .kube import Kube, Object
from .project import digest, recall, remembered
from .status import Findings

#: The seconds after which Traefik has read changed routes, and those after which a disabled one stays so.
READING, FINAL = 1, 10
NO_ANSWER = (OSError, ValueError, http.client.HTTPException)
ADVICE = "if you mean this, save a file again without changing it"


class Purpose(StrEnum):
    #: A lab is brought up, and nothing is compared.
    START = "start"
    CHANGE = "change"
    #: A change under an older schema, for which faults are only noted.
    LENIENT_CHANGE = "lenient-change"
    SAVE = "save"


def version() -> str:
    """A digest of all that the user has given the lab."""
    built = {name: image["version"] for name, image in recall("own images").items()}
    return digest([{path: one["tree"] for path, one in recall("pushed").items()}, recall("archives"), built])


class State:
    """What the routes and the Services do now."""

    def __init__(self, kube: Kube, pods: list[Object], earlier_pages: list[str]) -> None:
        traefik, services = routers.Routers.read(), kube.all("v1", "Service")
        self.named = {f"{host}{path}" for host, path in ingress.requests(kube) if path.startswith("/")}
        self.pages = {url: page for url in sorted({*self.named, *earlier_pages}) if (page := pages.ask(traefik, url))}
        self.disabled = {line: line for line in traefik.disabled()}
        self.faults = self.disabled | {line: line for line in routers.without_service(kube, services)}
        self.faults |= backends.faults(services, pods) | pages.faults(self.pages)


def before_change(kube: Kube) -> None:
    """A change is not to blame for the faults that its base has."""
    with remembered("baseline") as baseline, suppress(*NO_ANSWER):
        baseline.update(accepted=list(State(kube, kube.all("v1", "Pod"), []).faults), routes=routers.version(kube))


def before_save(kube: Kube) -> None:
    """Reads the claims again, since the user may have replaced one by hand."""
    if recall("baseline").get("isCurrent"):
        with remembered("baseline") as baseline:
            baseline.update(data=mounts.read(kube, kube.all("v1", "Pod")), isCurrent=False)


def after_push() -> None:
    """A save that changes nothing accepts what was reported for these files."""
    if (reported := recall("baseline").get("reported")) and reported["version"] == version():
        with remembered("baseline") as baseline:
            baseline["accepted"] = sorted({*baseline.get("accepted", []), *reported["keys"]})


class Comparison:
    def __init__(self, kube: Kube, purpose: Purpose) -> None:
        self.kube, self.purpose, self.baseline = kube, purpose, recall("baseline")
        #: When each version of the routes was first seen.
        self.first_seen: dict[str, float] = {}
        self.routes = ""
        #: What the last round has found wrong, and what it would leave as the next baseline.
        self.wrong: dict[str, str] = {}
        self.next: Object = {}

    def begin_round(self) -> None:
        self.wrong, self.next = {}, {}

    def await_traefik(self) -> None:
        """Until it has read changed routes, the old ones answer."""
        self.routes = routers.version(self.kube)
        seen = self.first_seen.setdefault(self.routes, time.monotonic())
        if self.routes != self.baseline.get("routes"):
            time.sleep(max(0, seen + READING - time.monotonic()))

    def judge(self, pods: list[Object], findings: Findings) -> None:
        try:
            state = State(self.kube, pods, list(self.baseline.get("guards", {})))
        except NO_ANSWER as error:
            findings.failing.append(f"Traefik or a page does not answer: {error}")
            return
        found, accepted = state.faults, self.baseline.get("accepted", [])
        if self.purpose == Purpose.SAVE:
            self.next = {"routes": self.routes}
            found = self.losses(state, pods, findings) | found
            findings.notes += [f"not counted: {line}" for key, line in found.items() if key in accepted]
        self.wrong = {key: line for key, line in found.items() if key not in accepted}
        if self.purpose == Purpose.LENIENT_CHANGE:
            findings.notes += [f"with `schema: 4` this change would fail: {line}" for line in self.wrong.values()]
        else:
            findings.failing += self.wrong.values()
            is_final = time.monotonic() - self.first_seen[self.routes] > FINAL
            findings.is_certain |= is_final and not self.wrong.keys().isdisjoint(state.disabled)

    def losses(self, state: State, pods: list[Object], findings: Findings) -> dict[str, str]:
        data, now = mounts.read(self.kube, pods), version()
        before, versions = self.baseline.get("data", data), self.baseline.get("versions", [now])
        stuck = {line: line for line in references.stuck_jobs(self.kube)}
        self.next |= {
            "data": data,
            "guards": {url: page.guards for url, page in state.pages.items() if page.guards},
            "accepted": list(state.faults | stuck),
            "versions": [versions[0], now],
            "isCurrent": True,
        }
        claims = mounts.lost_claims(before, data)
        # Taking an edit back brings a claim back, but not its data.
        is_back = now in versions
        for name in [name for name in claims if name in data["claims"]]:
            if is_back or name in self.baseline.get("deleted", []):
                findings.notes.append(f"the claim {name} is back, but empty; `drillctl restore` gives you a new lab")
                del claims[name]
        found = claims | mounts.hidden(self.kube, before, data, pods)
        found |= pages.losses(self.baseline.get("guards", {}), state.pages, state.named)
        if is_back:
            findings.notes += [f"taken back: {line}" for line in found.values()]
        # The first deployment may lack a Secret that only production's jobs need.
        new_stuck = stuck if "data" in self.baseline else {}
        return ({} if is_back else found) | new_stuck

    def conclude(self, findings: Findings, has_failed: bool) -> None:
        """Keeps a healthy lab as the baseline of the next save. An unhealthy one leaves the last baseline in force."""
        if self.purpose != Purpose.SAVE or not self.next:
            return
        with remembered("baseline") as baseline:
            if not findings.problems:
                baseline.clear()
                baseline.update(self.next)
            elif has_failed and self.wrong:
                findings.notes.append(ADVICE)
                baseline["reported"] = {"version": version(), "keys": list(self.wrong)}
                deleted = baseline.get("data", {}).get("claims", {}).keys() - self.next["data"]["claims"].keys()
                baseline["deleted"] = sorted({*baseline.get("deleted", []), *deleted})
