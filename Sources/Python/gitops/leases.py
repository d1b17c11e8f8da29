"""Judges the objects of the Vault Secrets Operator, and starts its stand-in where the operator is not deployed."""

import http.client
import json
from dataclasses import asdict
from pathlib import Path

from . import outdated
from .access import Access, log_out
from .kube import NODE, Failure, Kube, Object, dig, mappings, path_of, secret
from .project import Project, if_changed, recall, remembered, run
from .status import Findings
from .vso import controller, delivery, fields
from .vso.destination import IN_PRODUCTION
from .vso.sources import SECRET_KINDS, VSO, Source, Sources, label


def operators_namespace(applications: list[Object]) -> str | None:
    """Where production has the operator, if an Application shows that; it may be a skipped one."""
    found = {
        dig(item, "spec", "destination", "namespace")
        for item in applications
        for part in mappings(item.get("spec"))
        if "vault-secrets-operator" in (part.get("chart"), Path(str(part.get("path"))).name)
    }
    return found.pop() if len(found) == 1 else None


def judge(kube: Kube, project: Project, applications: list[Object], findings: Findings, helps: bool) -> list[Access]:
    """Adds what there is to say, and returns the accesses that the objects need."""
    absent = [name.removeprefix(f"{VSO}/") for name in project.stand_ins["kinds"] if name.startswith(VSO)]
    kinds = [kind for kind in SECRET_KINDS if kind in absent]
    settings = controller.Settings(kinds, list(project.stand_ins["secrets"]), operators_namespace(applications))
    sources = Sources(kube, settings.home)
    findings.failing += [refusal + IN_PRODUCTION for refusal in sources.refused]
    findings.notes += dict.fromkeys(sources.unchecked) if project.applied else []
    findings.notes += sources.remarks if kinds else []
    for kind in sorted({*absent} - fields.KINDS.keys()):
        findings.notes += [f"{label(item)}: the lab does not implement this kind" for item in kube.all(VSO, kind)]
    for source in sources.usable:
        name = source.destination
        if settings.covers(source) and controller.has_templates(source):
            findings.rejected.append(
                f"only the real operator can fill the templates of {name}; add it to stand-ins.yml"
            )
        if name in settings.given and not source.spec["destination"].get("create"):
            findings.notes.append(f"{label(source.item)} lacks `destination.create`, so production must have {name}")
        if helps and source.is_dynamic and project.has_postgres and not settings.covers(source):
            try_lease(kube, source, findings)
    if helps and (kinds or "secrets operator" in recall("steps")):
        # It reads all again after Vault or PostgreSQL has changed, since only a new lease shows a wrong grant.
        if_changed("secrets operator", [settings, recall("servers").get("configured")], lambda: start(settings))
    if any(map(settings.covers, sources.usable)):
        delivered = ask_stand_in(findings, hurries=helps)
        if helps:
            replace_outdated_pods(kube, delivered, sources.usable, findings)
    return [source.access for source in sources.usable]


def try_lease(kube: Kube, source: Source, findings: Findings) -> None:
    """Takes a lease and ends it, once after each change of Vault or PostgreSQL."""

    def take() -> None:
        with source.access.explaining():
            login = source.access.log_in(kube)
            try:
                delivery.read(source, login["client_token"])
            finally:
                log_out(login)

    try:
        if_changed(label(source.item), [source.spec, source.access, recall("servers").get("configured")], take)
    except Failure as error:
        findings.failing.append(str(error))


def start(settings: controller.Settings) -> None:
    """Its programs are not part of the base, since most projects do not need them."""
    copy = "tar -c --mode=go=rX __init__.py access.py project.py vault.py vso | ssh pi1 sudo tar -xoC /opt/gitops"
    run("bash", "-o", "pipefail", "-c", copy, cwd=Path(__file__).parent)
    script = "cat >/etc/gitops/secrets-operator.json && systemctl restart secrets-operator"
    run("ssh", "pi1", f"sudo sh -c '{script}'", input=json.dumps(asdict(settings)))


def ask_stand_in(findings: Findings, hurries: bool) -> dict[str, str]:
    """Adds its errors, and returns a digest of each Secret that it has delivered."""
    connection = http.client.HTTPConnection(NODE, controller.PORT, timeout=30)
    try:
        connection.request("GET", controller.HURRY if hurries else "/")
        report = json.load(connection.getresponse())
    except (OSError, ValueError, http.client.HTTPException) as error:
        findings.waiting.append(f"the unit secrets-operator on pi1 does not answer: {error}")
        return {}
    findings.failing += report["errors"]
    return dict(report["delivered"])


def replace_outdated_pods(kube: Kube, delivered: dict[str, str], sources: list[Source], findings: Findings) -> None:
    """A save shows what pods do at their next start, and a restored lab's pods have leases that nobody renews."""
    with remembered("delivered") as known:
        for place, version in sorted(delivered.items() - known.items()):
            namespace = place.partition("/")[0]
            if found := kube.find(secret(place, {})):
                own = [one for one in sources if one.destination == place and one.spec.get("hmacSecretData", True)]
                targets = [one for source in own for one in source.spec.get("rolloutRestartTargets", [])]
                # The operator restarts nothing at its first delivery.
                restarted = [one | {"namespace": namespace} for one in targets if place in known]
                for pod in outdated.pods(kube.all("v1", "Pod", namespace), found, place not in known, restarted):
                    kube.delete(path_of(pod))
            findings.waiting.append(f"the pods with the Secret {place} are starting")
            known[place] = version
