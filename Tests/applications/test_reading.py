"""What `init` finds in repositories of many shapes."""

import json

import pytest
from gitops.reading.__main__ import read_repository

URL = "git@github.com:someone/lab.git"


def item(kind, name, version="argoproj.io/v1alpha1", **spec):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, "spec": spec}


def application(name, **source):
    return item("Application", name, source={"repoURL": URL} | source, destination={"namespace": name})


def workload(name, kind="Deployment", **container):
    return item(kind, name, "apps/v1", template={"spec": {"containers": [{"image": "redis"} | container]}})


@pytest.fixture
def read(tmp_path):
    def of(files):
        for name, items in files.items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text("\n---\n".join(map(json.dumps, items)))
        return read_repository(tmp_path, {".": ["https://github.com/someone/lab"]}, "folder")

    return of


def test_an_app_of_apps_is_the_only_root(read):
    found = read(
        {
            "root.yaml": [application("root", path="apps")],
            "apps/all.yaml": [application("storage", repoURL="https://charts.longhorn.io", chart="longhorn")],
            "unused/old.yaml": [application("old", path="old")],
        }
    )
    assert (found["roots"], found["otherRoots"]) == (["root.yaml"], ["unused/old.yaml"])
    assert found["repositories"] == {URL: "."}
    assert (found["skip"], found["hosts"]) == ({"storage": "the base gives each claim a volume"}, [])


def test_a_folder_of_applications_is_one_root(read):
    assert read({f"apps/{name}.yaml": [application(name, path=name)] for name in "ab"})["roots"] == ["apps"]


def test_an_application_set_in_helm_values(read):
    template = application("{{ .path.basename }}", path="{{ .path.path }}")
    generators = [{"git": {"repoURL": URL, "directories": [{"path": "apps/*"}]}}]
    del template["kind"]
    found = read(
        {
            "argocd/values.yaml": [{"applicationsets": {"all": {"generators": generators, "template": template}}}],
            "apps/edge/all.yaml": [workload("cloudflared")],
            "apps/wiki/all.yaml": [workload("wiki"), workload("wiki-backup", "CronJob")],
        }
    )
    assert (found["deployed"], found["skip"]) == (["wiki"], {"edge": "it opens a tunnel"})


def test_a_registry_in_productions_domain_is_no_download(read):
    ingress = item("Ingress", "web", "networking.k8s.io/v1", rules=[{"host": "www.example.org"}])
    web = workload("web", image="registry.example.org/web:1")
    found = read({"web.yaml": [application("web", path="web")], "web/all.yaml": [ingress, web]})
    assert (found["hosts"], found["ownImages"]) == ([], ["registry.example.org/web:1"])


@pytest.mark.parametrize("has_operator", [False, True])
def test_an_operator_that_is_installed_gets_no_stand_in(read, has_operator):
    operator = application("vso", repoURL="https://helm.example.org", chart="vault-secrets-operator")
    wish = item(
        "VaultStaticSecret", "a", "secrets.hashicorp.com/v1beta1", mount="kv", path="web", destination={"name": "a"}
    )
    web = workload("web", env=[{"valueFrom": {"secretKeyRef": {"name": "a", "key": "token"}}}])
    found = read({"all.yaml": [application("web", path="web")] + [operator] * has_operator, "web/a.yaml": [wish, web]})
    assert found["inVault"] == {"kv/web": ["token"]}
    assert found["secrets"] == ({} if has_operator else {"web/a": ["token"]})
    assert found["kinds"] == ([] if has_operator else ["secrets.hashicorp.com/v1beta1/VaultStaticSecret"])
