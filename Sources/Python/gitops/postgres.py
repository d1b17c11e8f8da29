"""Starts the PostgreSQL server that is beside the cluster, for a project that has one."""

from pathlib import Path

from . import node
from .kube import eventually
from .project import Project, run

#: The password is the value that `init` drafts for every Secret and variable, so those work as they are.
USER, PASSWORD = "postgres", "stand-in"


def login(project: Project) -> dict[str, str]:
    return {"PGHOST": project.postgres_address, "PGUSER": USER, "PGPASSWORD": PASSWORD}


def start(project: Project) -> None:
    machine = project.postgres_node
    hosts = sorted({project.postgres_address, machine, *project.postgres_hosts})
    passwords = Path.home() / ".pgpass"
    passwords.touch(0o600)
    passwords.write_text("".join(f"{host}:5432:*:{USER}:{PASSWORD}\n" for host in hosts))
    # The unit starts only where this file exists.
    script = "install -m 600 -o postgres /dev/stdin /etc/gitops/postgres.pem && systemctl restart postgres"
    # Stores and runbooks expect the server's clients on its machine.
    script += " && ln -sf /opt/postgresql/bin/* /usr/local/bin"
    run("ssh", machine, f"sudo sh -c '{script}'", input=node.certificate(hosts))
    eventually("PostgreSQL answers", lambda: run("ssh", machine, "/opt/postgresql/bin/pg_isready -h localhost"), 60)
