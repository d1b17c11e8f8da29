"""Runs the hooks that a change may have shaped. If only a hook differs from Git, Argo CD does not sync by itself.

owed NAMESPACE FILE...   prints each Application that may read one of the files, and has not been synced since
sync NAMESPACE NAME...   syncs these Applications, and fails with Argo CD's message if a sync does
"""

import json
import subprocess
import sys
import time
from pathlib import PurePath
from typing import Any

Json = dict[str, Any]


def kubectl(namespace: str, verb: str, *arguments: str) -> Json:
    command = ["kubectl", f"--namespace={namespace}", verb, "applications.argoproj.io", *arguments, "--output=json"]
    ended = subprocess.run(command, capture_output=True, text=True)
    if ended.returncode:
        sys.exit(ended.stderr)
    return dict(json.loads(ended.stdout))


def sources(part: Json) -> list[Json]:
    return list(part.get("sources") or [part.get("source", {})])


def revisions(part: Json) -> list[str]:
    return list(part.get("revisions") or [part.get("revision")])


def may_read(source: Json, file: str) -> bool:
    """The file's path begins with the folder of its repository, which the Application does not know."""
    folder = PurePath(source.get("path", "")).as_posix()
    values = [PurePath(name).name for name in source.get("helm", {}).get("valueFiles", [])]
    return "path" in source and (folder == "." or f"/{folder}/" in f"/{file}") or PurePath(file).name in values


def is_owed(application: Json, files: list[str]) -> bool:
    status = application.get("status", {})
    if status.get("sync", {}).get("status") != "Synced" or "operationState" not in status:
        return False
    last, current = status["operationState"], sources(application["spec"])
    result = last.get("syncResult", {})
    if sources(result) != current:
        return True
    # A sync that only heals some objects runs no hook.
    has_run = revisions(result) == revisions(status["sync"]) and not last["operation"]["sync"].get("resources")
    return not has_run and any(may_read(source, file) for source in current for file in files)


def sync(namespace: str, name: str) -> None:
    application = kubectl(namespace, "get", name)
    request = {key: application["status"]["sync"].get(key) for key in ("revision", "revisions")}
    request["syncOptions"] = application["spec"].get("syncPolicy", {}).get("syncOptions")
    patch: Json = {"operation": {"sync": request, "initiatedBy": {"username": "drillctl"}}}
    # As Argo CD's own API does. Otherwise this sync inherits the retries and the chosen objects of the last one.
    patch["status"] = {"operationState": None}
    application = kubectl(namespace, "patch", name, "--type=merge", f"--patch={json.dumps(patch)}")
    # The caller has the deadline.
    while "operation" in application:
        time.sleep(0.5)
        application = kubectl(namespace, "get", name)
    state = application["status"]["operationState"]
    if state["phase"] != "Succeeded":
        results = state.get("syncResult", {}).get("resources", [])
        failed = [
            f"{one['kind']} {one['name']}: {one['message']}" for one in results if one.get("hookPhase") == "Failed"
        ]
        sys.exit(f"the sync of {name} has failed: {'; '.join(failed) or state.get('message')}")


def main(command: str, namespace: str, *names: str) -> None:
    if command == "owed":
        applications = kubectl(namespace, "get")["items"]
        print(*(one["metadata"]["name"] for one in applications if is_owed(one, list(names))))
    else:
        for name in names:
            sync(namespace, name)


if __name__ == "__main__":
    main(*sys.argv[1:])
