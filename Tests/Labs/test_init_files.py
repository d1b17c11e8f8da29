"""What `init`, `validate` and `runbook check` say of repositories that are unlike ours, before any build."""

import json
import re

import pytest

PLAY = "- hosts: all\n  tasks:\n    - {}\n"
UNPACK = "sudo tar -C / -xf /var/backups/notes.tar"
RESTORE = f"## Restore the notes\n\n```sh\nssh db {UNPACK}\n```\n"
FILES = {
    "hosts": "db ansible_host=198.51.100.10 ansible_user=admin\n",
    "site.yml": PLAY.format("ping:"),
    "RECOVERY.md": RESTORE,
}
URL = "https://git.home.test/me/lab.git"
SOURCE = {"repoURL": URL, "path": "web", "helm": {"valueFiles": ["secrets.yaml"]}}
APPLICATION = {
    "apiVersion": "argoproj.io/v1alpha1",
    "kind": "Application",
    "metadata": {"name": "web"},
    "spec": {"source": SOURCE, "destination": {"name": "in-cluster", "namespace": "web"}},
}
ENCRYPTED_CHART = {
    ".gitattributes": "web/secrets.yaml filter=git-crypt\n",
    "apps/web.yaml": json.dumps(APPLICATION),
    "web/Chart.yaml": "{apiVersion: v2, name: web, version: 1.0.0}",
    # The second password reads like a middleware of Traefik's file provider.
    "web/secrets.yaml": "db: postgres://app:MARKER1@db.home.test/shop\nshare: smb://app:MARKER2@file.lan/a\n",
    "web/templates/map.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {{ toJson .Values }} }",
}


@pytest.fixture
def drafted(new_project):
    """Makes a project of some further or other files. Its `said` is what `init` has printed."""

    def of(files):
        project = new_project(FILES | files)
        project.said = project.drillctl("init")
        return project

    return of


def steps(project):
    """The place and the text of each step that would be typed."""
    return re.findall(r"(?m)^ +\d+  (\S+) +(.+)", project.drillctl("runbook", "check"))


def test_an_opening_step_is_joined_to_the_restore(drafted):
    project = drafted({"RECOVERY.md": f"## Before any restore\n\n`ansible-playbook site.yml`\n\n{RESTORE}"})
    assert [text for _, text in steps(project)] == ["ansible-playbook site.yml", f"ssh db {UNPACK}"]


def test_what_the_plays_do_not_build_gets_a_stand_in(drafted):
    upload = "cron: {name: upload, job: 'duplicity /srv rsync://notes@copies.example.org/dumps'}"
    project = drafted({"site.yml": PLAY.format(f"apt: {{name: mysql-server}}\n    - {upload}")})
    assert "copies.example.org is reached by SSH" in project.said and "mysql-server" in project.said
    assert project.manifest["machines"]["copies"] == {"aliases": ["copies.example.org"]}
    assert "mariadb-server" in project.manifest["image"]["offers"]


def test_an_ignored_configuration_is_the_only_finding_about_a_role(drafted):
    project = drafted(
        {
            ".gitignore": "ansible.cfg\n",
            "settings/ansible.cfg": "[defaults]\ninventory = ../hosts\nroles_path = ../ours\n",
            "ours/notes/tasks/main.yml": "- ping:\n",
            "site.yml": PLAY.format("{include_role: {name: '{{ item }}'}, loop: [notes]}"),
        }
    )
    said = project.drillctl("validate")
    assert "git ignores settings/ansible.cfg, which has `roles_path`" in said and "there is no notes" not in said


def test_commands_without_a_fence_are_run(drafted):
    project = drafted({"RECOVERY.md": f"# Restore the notes\n\n1. Unpack the archive:\n   ssh db {UNPACK}\n"})
    assert steps(project) == [("operator", f"ssh db {UNPACK}")]


def test_a_section_with_an_unknown_program_is_listed(drafted):
    project = drafted({"RECOVERY.md": f"{RESTORE}## Restore the readings\n\n```\nssh db\ninfluxd restore /srv\n```\n"})
    assert "no drill tests: Restore the readings" in project.drillctl("runbook", "check")
    assert "`influxd restore /srv` at line 10 may be" in project.drillctl("runbook", "check", "RECOVERY.md")


def test_a_suggestion_keeps_the_restore(drafted):
    block = f"    <From your own computer>\n    ssh db\n    <Once you are logged in>\n    {UNPACK}\n"
    project = drafted({"RECOVERY.md": f"# Restore the notes\n\n    ansible-playbook site.yml\n\nThen:\n\n{block}"})
    entries = re.findall(r"(?m)^  .+\n", project.drillctl("runbook", "check", "--suggest"))
    project.edit("drills/sandbox/profile.yml", "\nrunbook:\n", "\nrunbook:\n" + "".join(entries))
    assert ("db", UNPACK) in steps(project)


def test_a_port_tells_the_hosts_behind_one_address_apart(drafted):
    project = drafted(
        {
            "hosts": "".join(f"db{n} ansible_host=198.51.100.10 ansible_port=220{n}\n" for n in (1, 2)),
            "site.yml": PLAY.format("debug: {msg: '{{ ansible_port }}'}"),
            "RECOVERY.md": RESTORE.replace("ssh db", "ssh -p 2202 198.51.100.10"),
        }
    )
    assert project.manifest["production"]["networks"] == ["198.51.100.10"]
    assert "site.yml:3: this task reads `ansible_port`" in project.said
    assert steps(project) == [("operator", f"ssh -p 22 10.77.0.2 {UNPACK}")]


def test_a_removed_package_is_no_sign_of_ubuntu(drafted):
    project = drafted({"site.yml": PLAY.format("apt: {name: systemd-resolved, state: absent}")})
    assert not project.manifest["image"].get("packages")


def test_make_after_a_login_gets_a_finding_about_its_place(drafted):
    blocks = "".join(f"```sh\n{script}\n```\n" for script in ("make servers", f"ssh db\n{UNPACK}", "make servers"))
    project = drafted({"Makefile": "servers:\n\ttrue\n", "RECOVERY.md": f"# Restore the server\n{blocks}"})
    assert "{block: 'make servers', nth: 2, on: operator}" in project.drillctl("runbook", "check", "--suggest")


def test_of_values_that_git_encrypts_only_the_hosts_are_copied(new_project):
    project = new_project(ENCRYPTED_CHART)
    project.git("remote", "add", "origin", URL)
    project.drillctl("init")
    assert project.manifest["gitops"]["postgres"]["hosts"] == ["db.home.test"]
    files = [file for file in project.folder.rglob("*") if file.is_file() and ".git" not in file.parts]
    assert [file.name for file in files if b"MARKER" in file.read_bytes()] == ["secrets.yaml"]
