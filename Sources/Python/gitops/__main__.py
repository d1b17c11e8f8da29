"""The commands that drillctl runs.

deploy [DRILL-FILE...] reads the project's settings as JSON, and gives the lab the project as it is now
faults                 prints the faults of the routes and the Services as JSON, or null if Traefik does not answer
follow GRACE SECONDS PURPOSE
                       follows the rollout, and prints the findings as JSON
images                 prints the images that the last `deploy` has replaced, and all that are in use, as JSON
save                   leaves on the machines what a later `deploy` needs to go on from here
check                  the probe: fails unless all is healthy now, and changes nothing
logs                   prints the last lines of the pods that are not ready
explain SECONDS        reads the error of a section that began so long ago, and prints what may have caused it
pending SECONDS        prints the state of the pods that a section which began so long ago may wait for
breakable              prints each Application that can get a bad commit, with the path of its repository
break NAME             pushes a bad commit for an Application, and has Argo CD deploy it
broken NAME            prints where the cluster has that commit's mistake, if it has it
"""

import json
import os
import sys
import time
from enum import StrEnum

from . import (
    access,
    bad_commit,
    causes,
    events,
    faults,
    images,
    ingress,
    leases,
    node,
    pending,
    releases,
    repeats,
    saved,
    servers,
    status,
    sync,
    tofu,
    volumes,
)
from .kube import Failure, Kube, Object, dig, eventually, path_of
from .project import ARGO, Project, digest, if_changed, recall, remembered


class Purpose(StrEnum):
    """GitOps.swift explains these."""

    START = "start"
    CHANGE = "change"
    SAVE = "save"


def version() -> str:
    """A digest of all that the user has given the lab."""
    built = {name: image["version"] for name, image in recall("own images").items()}
    return digest([{path: one["tree"] for path, one in recall("pushed").items()}, recall("archives"), built])


def look(
    kube: Kube,
    project: Project,
    items: list[Object],
    outdated: dict[str, str | None],
    helps: bool,
    purpose: Purpose = Purpose.START,
) -> status.Findings:
    """Judges the roots and the Applications, and once they are healthy, their pages and their access to Vault.

    Only if it `helps` does it change anything: it then gives pods the images and the Secrets that they wait for.
    """
    findings, pods = status.Findings(), kube.all("v1", "Pod")
    for error in tofu.errors():
        (findings.failing if tofu.UNREACHABLE.search(error) else findings.rejected).append(error)
    if saved.has_old_status(pods):
        findings.waiting.append("the pods are starting again")
        return findings
    if helps:
        findings.waiting += [f"the pods with {name} are starting again" for name in images.adapt(kube, project, pods)]
        releases.advance(kube, project, items, pods, findings)
    accesses = leases.judge(kube, project, items, findings, helps)
    stuck, empty = volumes.findings(kube.all(*volumes.CLAIM))
    findings.failing += stuck
    findings.notes += empty
    judged = [item for item in items if not project.skips(item)]
    before, awaiting = recall("deployed"), status.awaiting_root(judged) if helps else {}
    for item in judged:
        name, namespace, uid = (item["metadata"][key] for key in ("name", "namespace", "uid"))
        if namespace != project.namespace:
            findings.rejected.append(f"{name} is in namespace {namespace}; set `gitops.namespace`")
        elif item["kind"] == "Application" and name in awaiting:
            findings.waiting.append(awaiting[name])
        else:
            status.judge(item, status.last_operation(item, outdated.get(uid)), pods, findings, before.get(uid, []))
    present = {path_of(item) for item in items}
    gone = [url for url in recall("roots") if "/application" in url and url not in present]
    findings.failing += [f"{url.rpartition('/')[2]} does not exist" for url in gone]
    if not findings.problems and not any(item["kind"] == "Application" for item in judged):
        findings.failing.append("there is no Application that is not skipped")
    refusals = []
    if not findings.waiting and project.applied:
        refusals = list(access.refusals(kube, [*accesses, *access.of_injector(pods)]))
        # These say why, where an app's own request only learns that it was denied.
        subjects = [refusal.partition(": ")[0] for refusal in refusals]
        findings.failing = refusals + [line for line in findings.failing if not any(one in line for one in subjects)]
    is_change = purpose != Purpose.START
    if is_change:
        applications = [
            one for one in judged if one["kind"] == "Application" and one["metadata"]["name"] not in awaiting
        ]
        operations = [status.last_operation(one, outdated.get(one["metadata"]["uid"])) for one in applications]
        events.judge(kube, applications, operations, pods, findings)
        repeats.judge(applications, operations, pods, refusals, findings)
    if not findings.problems:
        if is_change:
            faults.await_traefik(kube)
        findings.failing, notes = ingress.check(kube)
        try:
            # `apply` runs the jobs, so it need not look for those that could not start.
            findings.faults = faults.read(kube, pods, with_jobs=purpose == Purpose.SAVE) if is_change else None
        except faults.NO_ANSWER as error:
            findings.failing.append(f"Traefik or a page does not answer: {error}")
        findings.notes += not_yet_said(notes) if helps and not findings.failing else []
    return findings


def not_yet_said(notes: list[str]) -> list[str]:
    with remembered("said") as said:
        new = [note for note in notes if note not in said]
        said.update(dict.fromkeys(new))
    return new


def has_longhorn(kube: Kube) -> bool:
    classes = {item["metadata"]["name"]: item for item in kube.all(*volumes.CLASS)}
    claims = kube.all(*volumes.CLAIM)
    return any(volumes.is_of_longhorn(one, classes.get(one["spec"].get("storageClassName"))) for one in claims)


def follow(kube: Kube, project: Project, grace: float, seconds: float, purpose: Purpose) -> None:
    """Ends when all is healthy, Git is rejected, an error is certain or has lasted for `grace`, or the time is over."""
    began = last_good = time.monotonic()
    while True:
        items = sync.advance(kube, project)
        servers.retry(kube, project, items)
        outdated = {uid: last["outdated"] for uid, last in recall("refreshed").items()}
        findings = look(kube, project, items, outdated, helps=True, purpose=purpose)
        now = time.monotonic()
        # Until Argo CD has applied this save, an error belongs to the one before.
        if not findings.failing or findings.is_incomplete or findings.awaits_sync:
            last_good = now
        is_rejected = bool(findings.rejected and not findings.is_incomplete)
        has_failed = is_rejected or findings.is_certain or now - last_good > grace
        if not findings.problems or has_failed or last_good - began >= seconds:
            break
        time.sleep(min(0.15 + (now - began) / 20, 0.5))
    images.keep_pulled(kube, project)
    if not findings.problems and has_longhorn(kube):
        if_changed("default class", None, node.make_longhorn_default)
    if purpose == Purpose.SAVE and findings.failing:
        left_out = releases.hooks_left_out(kube, project)
        findings.notes += [f"{name}: its hooks have not run, since only an image has changed" for name in left_out]
    if hosts := ingress.hosts(kube):
        if_changed("hosts", hosts, lambda: node.certify(hosts))
    answer: Object = {"problems": findings.problems, "notes": findings.notes, "hosts": hosts, "version": version()}
    answer |= {"hasFailed": has_failed, "isCertain": findings.is_certain, "faults": findings.faults}
    json.dump(answer | {"lacksOperator": findings.lacks_operator}, sys.stdout)


def present_faults(kube: Kube) -> Object | None:
    try:
        return faults.read(kube, kube.all("v1", "Pod"), with_jobs=False)
    except faults.NO_ANSWER:
        return None


def check(kube: Kube, project: Project) -> None:
    def applications() -> list[Object]:
        return [item for item in kube.all(ARGO, "Application", project.namespace) if not project.skips(item)]

    # A dead controller leaves its last status behind.
    for item in () if os.environ.get("GITOPS_NO_REFRESH") else applications():
        sync.refresh(kube, item)
    eventually("Argo CD has refreshed them", lambda: not any(map(status.is_refreshing, applications())), 15)
    items = kube.all(ARGO, "ApplicationSet") + kube.all(ARGO, "Application")
    # A sync that has failed is history once the cluster matches Git.
    history = [item for item in items if status.is_synced(item)]
    outdated: dict[str, str | None] = {item["metadata"]["uid"]: status.attempt(item) for item in history}
    findings = look(kube, project, items, outdated, helps=False)
    if findings.problems:
        raise Failure("; ".join(findings.problems))
    print(f"{len(applications())} Applications are Synced and Healthy, and their hosts answer")


def logs(kube: Kube) -> None:
    warnings = kube.request("GET", "/api/v1/events?fieldSelector=type=Warning")["items"]
    for pod in filter(status.is_starting, kube.all("v1", "Pod")):
        name, state = pod["metadata"]["name"], pod["status"]
        containers = state.get("initContainerStatuses", []) + state.get("containerStatuses", [])
        lines = [one["message"] for one in warnings if dig(one, "involvedObject", "uid") == pod["metadata"]["uid"]][-1:]
        for one in containers:
            if one.get("containerID") and not one["ready"]:
                lines += kube.request("GET", f"{path_of(pod)}/log?tailLines=4&container={one['name']}").splitlines()
        for line in lines:
            print(f"{name}: {line}")


def main(command: str, *arguments: str) -> None:
    if command == "deploy":
        # PyYAML takes as long to import as the other commands take to run.
        from .deploy import deploy

        saved.fetch()
        with remembered("project") as settings:
            settings.clear()
            settings.update(json.load(sys.stdin))
        deploy(Kube(), Project(settings), drill_files=arguments)
    elif command == "faults":
        json.dump(present_faults(Kube()), sys.stdout)
    elif command == "follow":
        grace, seconds, purpose = arguments
        follow(Kube(), Project(recall("project")), float(grace), float(seconds), Purpose(purpose))
    elif command == "images":
        json.dump(releases.report(Kube(), Project(recall("project"))), sys.stdout)
    elif command == "save":
        saved.save(Kube(), Project(recall("project")))
    elif command == "check":
        check(Kube(), Project(recall("project")))
    elif command == "explain":
        print(*causes.of_failure(Kube(), Project(recall("project")), sys.stdin.read(), float(arguments[0])), sep="\n")
    elif command == "pending":
        print(*pending.states(Kube(timeout=10), time.time() - float(arguments[0])), sep="\n")
    elif command == "breakable":
        for target in bad_commit.targets(Kube(), Project(recall("project"))):
            print(target.name, target.repository.remote.path)
    elif command == "break":
        bad_commit.deliver(Kube(), Project(recall("project")), *arguments)
    elif command == "broken":
        print(bad_commit.confirm(Kube(), Project(recall("project")), *arguments))
    else:
        logs(Kube())


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except Failure as failure:
        sys.exit(str(failure))
