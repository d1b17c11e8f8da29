"""Of a chart's values that git encrypts, `init` copies only the hosts."""

import json

import pytest

pytestmark = pytest.mark.lab(minutes=1)

URL = "https://git.home.test/me/lab.git"
SOURCE = {"repoURL": URL, "path": "web", "helm": {"valueFiles": ["secrets.yaml"]}}
APPLICATION = {
    "apiVersion": "argoproj.io/v1alpha1",
    "kind": "Application",
    "metadata": {"name": "web"},
    "spec": {"source": SOURCE, "destination": {"name": "in-cluster", "namespace": "web"}},
}
FILES = {
    ".gitattributes": "web/secrets.yaml filter=git-crypt\n",
    "apps/web.yaml": json.dumps(APPLICATION),
    "web/Chart.yaml": "{apiVersion: v2, name: web, version: 1.0.0}",
    # The second password reads like a middleware of Traefik's file provider.
    "web/secrets.yaml": "db: postgres://app:MARKER1@db.home.test/shop\nshare: smb://app:MARKER2@file.lan/a\n",
    "web/templates/map.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {{ toJson .Values }} }",
}


def test_the_drafts_have_the_host_and_no_password(new_project, tmp_path):
    for name, text in FILES.items():
        file = tmp_path / "source" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
    project = new_project(tmp_path / "source")
    project.git("remote", "add", "origin", URL)
    project.drillctl("init", XDG_CONFIG_HOME=str(tmp_path))
    assert project.manifest["gitops"]["postgres"]["hosts"] == ["db.home.test"]
    files = [file for file in project.folder.rglob("*") if file.is_file() and ".git" not in file.parts]
    assert [file.name for file in files if b"MARKER" in file.read_bytes()] == ["secrets.yaml"]
