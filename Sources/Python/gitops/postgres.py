"""Starts the PostgreSQL server that is beside the cluster, for a project that has one."""

from pathlib import Path

from . import node
from .kube import NODE, eventually
from .project import Project, run

#: The password is the value that `init` drafts for every Secret and variable, so those work as they are.
LOGIN = {"PGHOST": NODE, "PGUSER": "postgres", "PGPASSWORD": "stand-in"}


def start(project: Project) -> None:
    hosts = sorted({NODE, "pi1", *project.postgres_hosts})
    passwords = Path.home() / ".pgpass"
    passwords.touch(0o600)
    passwords.write_text("".join(f"{host}:5432:*:{LOGIN['PGUSER']}:{LOGIN['PGPASSWORD']}\n" for host in hosts))
    # The unit starts only where this file exists.
    script = "install -m 600 -o postgres /dev/stdin /etc/gitops/postgres.pem && systemctl restart postgres"
    run("ssh", "pi1", f"sudo sh -c '{script}'", input=node.certificate(hosts))
    eventually("PostgreSQL answers", lambda: run("ssh", "pi1", "/opt/postgresql/bin/pg_isready -h localhost"), 60)
