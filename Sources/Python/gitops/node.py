"""Makes the node answer to the URLs of the project's repositories, and starts Argo CD."""

import json
import re
import shlex
from pathlib import Path

from . import coredns, volumes
from .kube import Kube, Object, dig, eventually
from .project import LAB, Project, Remote, run

GIT_ADDRESS = "127.0.0.2"
PORTS = {"https": 443, "http": 80, "ssh": 22}


def is_address(host: str) -> bool:
    return bool(re.fullmatch(r"[0-9.]+", host))


def certificate(hosts: list[str]) -> str:
    """A key and a certificate of the lab's authority, in one text."""
    names = ",".join(f"{'IP' if is_address(host) else 'DNS'}:{host}" for host in hosts)
    command = (
        "openssl req -config /dev/null -x509 -CA /safe/pki/lab-ca.crt -CAkey /safe/pki/lab-ca.key -subj /CN=lab "
        "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -keyout - -days 3650 -addext"
    )
    return run(*command.split(), f"subjectAltName={names}")


def passing(name: str) -> Object:
    """A middleware that lets every request pass."""
    return {"headers": {"customRequestHeaders": {"X-Stand-In": name}}}


def routes(remotes: list[Remote], middlewares: list[str]) -> Object:
    """Traefik's routes to the working trees. Argo CD's other requests to their hosts are downloads."""
    routers, services = {}, {}
    for index, remote in enumerate(remotes):
        host, path = f"Host(`{remote.host}`)", rf"(?i)^/{re.escape(remote.path)}(\.git)?/(info/refs|git-upload-pack)$"
        rule = f"{host} && PathRegexp(`{path}`)"
        routers[f"git-{index}"] = {"rule": rule, "priority": 9001, "middlewares": ["git"], "service": "git"}
        if not is_address(remote.host):
            name = f"forge-{remote.host.replace('.', '-')}"
            routers[name] = {"rule": f"{host} && ClientIP(`127.0.0.0/8`)", "priority": 9000, "service": name}
            services[name] = {"loadBalancer": {"servers": [{"url": f"https://{remote.host}"}]}}
    stand_ins = {name: passing(name) for name in middlewares}
    parts: Object = {"routers": routers, "services": services, "middlewares": stand_ins}
    return {name: part for name, part in parts.items() if part}


def files(project: Project) -> dict[str, str]:
    """The project's files in /etc/gitops."""
    remotes = [own.remote for own in project.repositories]
    hosts = sorted({remote.host for remote in remotes})
    pair = dict.fromkeys(["certFile", "keyFile"], certificate(hosts))
    tls: Object = {"certificates": [pair], "stores": {"default": {"defaultCertificate": pair}}}
    # A route names TLS options as it names middlewares, and Traefik drops it if either is missing.
    if in_files := [name for name in project.stand_ins["middlewares"] if "@" not in name]:
        tls["options"] = {name: {"minVersion": "VersionTLS12"} for name in in_files}
    host_key = " ".join(Path("/safe/ssh/known_hosts").read_text().split()[1:3])
    ssh_hosts = hosts + [f"[{remote.host}]:{remote.port}" for remote in remotes if remote.port]
    redirects = [
        f"iptables -t nat -A OUTPUT -p tcp -d {remote.host if is_address(remote.host) else GIT_ADDRESS} "
        f"--dport {remote.port or PORTS[remote.scheme]} -j REDIRECT --to-ports {PORTS[remote.scheme]}"
        for remote in remotes
        if remote.port or is_address(remote.host)
    ]
    return {
        "argocd.env": f"NAMESPACE={project.namespace}",
        "git-ports.sh": "\n".join(redirects),
        "hosts": f"127.0.0.1 localhost\n{GIT_ADDRESS} {' '.join(hosts)}",
        "repositories": "\n".join(
            f"{own.remote.user} {own.remote.path} {own.default_branch}" for own in project.repositories
        ),
        "ssh_known_hosts": f"{','.join(ssh_hosts)} {host_key}",
        "traefik/project.yml": json.dumps({"http": routes(remotes, in_files), "tls": tls}),
    }


def trust(project: Project, node: str) -> None:
    """Git and containerd read only the bundle. update-ca-certificates would take seconds."""
    authorities = "\n".join((LAB / file).read_text() for file in ["/safe/ca.pem", *project.authorities])
    known = "/usr/{share/ca-certificates/mozilla,local/share/ca-certificates}/*.crt"
    script = f"shopt -s nullglob; awk 1 {known} - >/etc/ssl/certs/ca-certificates.crt"
    run("ssh", node, f"sudo bash -c {shlex.quote(script)}", input=authorities)


def certify(hosts: list[str]) -> None:
    """Gives Traefik a certificate that the operator trusts, for the hosts of the Ingresses."""
    pair = dict.fromkeys(["certFile", "keyFile"], certificate(hosts))
    settings = json.dumps({"tls": {"certificates": [pair]}})
    run("ssh", "pi1", "sudo install -m 600 /dev/stdin /etc/gitops/traefik/hosts.yml", input=settings)


def make_longhorn_default() -> None:
    """This holds for later claims. Those without a class that production has by now may be older than Longhorn."""
    run("ssh", "pi1", f"sudo touch {volumes.LONGHORN_IS_DEFAULT}")


def error_of_dns(kube: Kube) -> str | None:
    """Why CoreDNS has refused the ConfigMap `coredns-custom`."""
    if not (custom := dig(kube.find(coredns.CUSTOM), "data")):
        return None

    def result() -> Object:
        return dict(json.loads(run("ssh", "pi1", f"cat {coredns.RESULT}")))

    eventually("CoreDNS has read coredns-custom", lambda: result()["files"] == custom, 60)
    return str(result()["error"] or "") or None


def configure(project: Project) -> None:
    for node in project.nodes:
        trust(project, node)
    writing = [f"echo {shlex.quote(text)} >/etc/gitops/{name}" for name, text in files(project).items()]
    script = "\n".join([*writing, Path(__file__).with_name("node.sh").read_text()])
    run("ssh", "pi1", "sudo bash -eu", input=script)


def wait() -> None:
    """Waits for Traefik and the repository server. Argo CD would take three minutes to try them again."""
    urls = "http://127.0.0.1:18084/healthz http://127.0.0.1:18080/api/http/routers/websecure-git-0@file"
    eventually("Argo CD can reach Git", lambda: run("ssh", "pi1", f"curl -sSf --fail-early {urls}"), 120)
