"""Gives CoreDNS the files of the ConfigMap `coredns-custom`, which k3s mounts into its pod."""

import json
import re
import subprocess
from pathlib import Path

from .kube import Kube, dig, new

CUSTOM = new("v1", "ConfigMap", "kube-system/coredns-custom")
COREFILE = Path("/etc/gitops/Corefile")
TRIED = Path("/run/Corefile")
#: The other plugins of k3s's block, which CoreDNS allows only once. Only a trial has them, since they take ports.
OF_K3S = "ready 127.0.0.1:0\nprometheus 127.0.0.1:0\nloop\nloadbalance\n"
#: /etc/coredns/custom leads here.
FOLDER = Path("/etc/gitops/coredns-custom")
#: Has the `files` that were tried last, and the `error` for which CoreDNS has refused them.
RESULT = Path("/etc/gitops/coredns-custom.json")

#: A server as `forward` names it. One on the loopback is CoreDNS itself.
SERVER = r"(?:\w+://)?(?!127\.)(?:\d+(?:\.\d+){3}(?::\d+)?|\[?\w*:\w*:[\w:]*(?:\]:\d+)?|/etc/resolv\.conf)(?!\S)"
FORWARD = re.compile(rf"(?m)^([ \t]*forward[ \t]+\S+)((?:[ \t]+{SERVER})+)(?=[ \t]*(?:[{{#]|$))([ \t]*\{{[^}}]*\}})?")
IN_CLUSTER = re.compile(r"\b10\.4[23]\.")


def with_labs_resolver(forward: re.Match[str]) -> str:
    return forward[0] if IN_CLUSTER.search(forward[2]) else f"{forward[1]} /etc/resolv.conf{forward[3] or ''}"


def on_own_address(text: str) -> str:
    """Without a pod, a server would listen on all addresses, and lose each query to the one that names its own."""
    lines, depth = [], 0
    for line in text.splitlines():
        words = line.partition("#")[0].split()
        is_server = depth == 0 and words[-1:] == ["{"] and not words[0].startswith("(")
        lines += [line, "bind 10.43.0.10"] if is_server else [line]
        depth += words.count("{") - words.count("}")
    return "\n".join(lines) + "\n"


def for_lab(name: str, text: str) -> str:
    """The lab's resolver stands for each server outside the cluster."""
    if name.endswith(".server"):
        return on_own_address(FORWARD.sub(with_labs_resolver, text))
    # This CoreDNS allows one `forward` in a block, and that of k3s allows several.
    return FORWARD.sub("", text) if name.endswith(".override") else text


def write(files: dict[str, str]) -> None:
    for file in FOLDER.iterdir():
        file.unlink()
    for name, text in files.items():
        (FOLDER / name).write_text(for_lab(name, text))


def refusal() -> str | None:
    """Why CoreDNS does not start. It has no command that only checks, but two of it can share a port."""
    last = "it has ended without a message"
    TRIED.write_text(COREFILE.read_text().replace("errors\n", f"errors\n{OF_K3S}"))
    command = ["/usr/local/bin/coredns", "-conf", str(TRIED)]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as trial:
        for line in trial.stdout or ():
            if line.startswith("CoreDNS-"):
                trial.kill()
                return None
            last = line.strip() or last
    return last


def reconcile(kube: Kube) -> None:
    """As on k3s, a CoreDNS that runs keeps its settings if the new ones are wrong."""
    files = dig(kube.find(CUSTOM), "data") or {}
    if files == (json.loads(RESULT.read_text())["files"] if RESULT.exists() else {}):
        return
    write(files)
    if error := refusal():
        write({})
    else:
        subprocess.run(["systemctl", "restart", "coredns"], check=True)
    RESULT.with_suffix(".new").write_text(json.dumps({"files": files, "error": error}))
    RESULT.with_suffix(".new").replace(RESULT)
