"""Compares a lab whose Applications are healthy with the lab before a change.

It looks only for faults, such as a disabled route, which are wrong in any lab. A loss, such as a deleted claim, may be
meant, and is left to the survey and the questions.
"""

import http.client
import time
from contextlib import suppress
from enum import StrEnum

from . import backends, pages, references, routers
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
    SAVE = "save"


def version() -> str:
    """A digest of all that the user has given the lab."""
    built = {name: image["version"] for name, image in recall("own images").items()}
    return digest([{path: one["tree"] for path, one in recall("pushed").items()}, recall("archives"), built])


def faults(kube: Kube, pods: list[Object], traefik: routers.Routers) -> dict[str, str]:
    """What is wrong with the routes and the Services now, each by a key that outlasts its pods."""
    services = kube.all("v1", "Service")
    found = {line: line for line in [*traefik.disabled(), *routers.without_service(kube, services)]}
    return found | backends.faults(services, pods) | pages.faults(kube, traefik)


def before_change(kube: Kube) -> None:
    """A change is not to blame for the faults that its base has."""
    with remembered("baseline") as baseline, suppress(*NO_ANSWER):
        found = faults(kube, kube.all("v1", "Pod"), routers.Routers.read())
        baseline.update(accepted=list(found), routes=routers.version(kube))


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
        #: The faults of the last round, if it has looked for them, and those among them that are not accepted.
        self.found: dict[str, str] | None = None
        self.wrong: dict[str, str] = {}

    def begin_round(self) -> None:
        self.found, self.wrong = None, {}

    def await_traefik(self) -> None:
        """Until it has read changed routes, the old ones answer."""
        self.routes = routers.version(self.kube)
        seen = self.first_seen.setdefault(self.routes, time.monotonic())
        if self.routes != self.baseline.get("routes"):
            time.sleep(max(0, seen + READING - time.monotonic()))

    def judge(self, pods: list[Object], findings: Findings) -> None:
        try:
            traefik = routers.Routers.read()
            found = faults(self.kube, pods, traefik)
        except NO_ANSWER as error:
            findings.failing.append(f"Traefik or a page does not answer: {error}")
            return
        self.found, accepted = found, self.baseline.get("accepted", [])
        if self.purpose == Purpose.SAVE:
            # `apply` runs the jobs. The first deployment may lack a Secret that only production's jobs need.
            stuck = {line: line for line in references.stuck_jobs(self.kube)}
            self.found = found | stuck
            found = self.found if self.baseline.get("wasHealthy") else found
            findings.notes += [f"not counted: {line}" for key, line in found.items() if key in accepted]
        self.wrong = {key: line for key, line in found.items() if key not in accepted}
        findings.failing += self.wrong.values()
        is_final = time.monotonic() - self.first_seen[self.routes] > FINAL
        findings.is_certain |= is_final and not self.wrong.keys().isdisjoint(traefik.disabled())

    def conclude(self, findings: Findings, has_failed: bool) -> None:
        """Keeps a healthy lab as the baseline of the next save. An unhealthy one leaves the last baseline in force."""
        if self.purpose != Purpose.SAVE or self.found is None:
            return
        with remembered("baseline") as baseline:
            if not findings.problems:
                baseline.clear()
                baseline.update(routes=self.routes, accepted=list(self.found), wasHealthy=True)
            elif has_failed and self.wrong:
                findings.notes.append(ADVICE)
                baseline["reported"] = {"version": version(), "keys": list(self.wrong)}
