"""Prints the running containers of Docker and of Kubernetes' containerd as JSON, with what could not be asked."""

import json
import shutil
import subprocess

containers: list[dict[str, object]] = []
errors: list[str] = []


def ask(*command: str) -> str:
    result = subprocess.run(command, capture_output=True, text=True)
    if result.returncode:
        errors.append(command[0] + ": " + result.stderr.strip().rpartition("\n")[2][:160])
    return result.stdout


def add(pid: int, name: "str | None", labels: "dict[str, str] | None") -> None:
    label = (labels or {}).get
    names = [name, label("com.docker.compose.service"), label("io.kubernetes.container.name")]
    pod = [label("io.kubernetes.pod.namespace"), label("io.kubernetes.pod.name")]
    if pid > 1:
        containers.append(
            {"pid": pid, "names": list(filter(None, names)), "pod": "/".join(map(str, pod)) if all(pod) else None}
        )


ids = ask("docker", "ps", "--quiet").split() if shutil.which("docker") else []
for one in json.loads(ask("docker", "inspect", *ids) or "[]") if ids else []:
    add(one["State"]["Pid"], one["Name"].lstrip("/"), one["Config"]["Labels"])
# k3s has a containerd of its own, beside any that came with Docker.
ctr = (["k3s"] if shutil.which("k3s") else []) + ["ctr", "--namespace=k8s.io"]
for line in ask(*ctr, "tasks", "list").splitlines()[1:] if shutil.which(ctr[0]) else []:
    task, pid, status = line.split()
    if status == "RUNNING":
        add(int(pid), None, json.loads(ask(*ctr, "containers", "info", task) or "{}").get("Labels"))
if not shutil.which("docker") and not shutil.which(ctr[0]):
    errors.append("none of docker, ctr and k3s is installed")
print(json.dumps({"containers": containers, "errors": errors}))
