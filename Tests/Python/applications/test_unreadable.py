"""`init` reads a file, or names it with its line and the cause."""

import copy
import json

import pytest
import yaml
from repository import URL, application, item, workload

NOTES = f"""apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: notes
spec:
  source:
    repoURL: {URL}
    path: notes
"""
OTHERS = {"apps/wiki.yaml": [application("wiki", path="notes")], "notes/all.yaml": [workload("notes")]}


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        (NOTES.replace("  name", "\tname"), "4: this line is indented with a tab"),
        (NOTES.replace("  name", "\u00a0\u00a0name"), "4: this line has a no-break space"),
        (NOTES.replace("repoURL: ", "repoURL:\u00a0"), "7: this line has a no-break space"),
        (NOTES.replace("path: notes", "path: café").encode("latin-1"), "8: this line is not UTF-8"),
        (NOTES.encode("utf-16-le"), "1: this is not UTF-8, but probably UTF-16"),
        (NOTES.replace("source:", "sources:"), "1: `spec.sources` must be a list, but is a mapping"),
        (NOTES.replace("path: notes", "path: 2024"), "1: `spec.source.path` must be text, but is a number; put it in"),
        (NOTES.replace("path: notes", "path: Notes"), "1: the path Notes of notes is no folder of its repository; did"),
        (NOTES.replace("repoURL", "repoUrl"), "1: notes has no `repoURL`"),
    ],
)
def test_a_broken_application_is_named_and_its_folder_stays_the_root(read, text, problem):
    found = read(OTHERS | {"apps/notes.yaml": text})
    (said,) = found["problems"]
    assert said.startswith(f"apps/notes.yaml:{problem}")
    assert found["roots"] == ["apps"]


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("notes.yaml", NOTES.encode("utf-16")),
        ("notes.yaml", NOTES.replace("\n", "\r\n").encode("utf-8-sig")),
        ("notes.yaml", f"# A comment:\u00a0it may have one.\n{NOTES}"),
        ("notes.json", json.dumps(yaml.safe_load(NOTES), indent="\t")),
        ("notes.yaml", json.dumps({"apiVersion": "v1", "kind": "List", "items": [yaml.safe_load(NOTES)]})),
    ],
)
def test_what_argo_cd_reads_is_read(read, name, text):
    found = read(OTHERS | {f"apps/{name}": text})
    assert (found["deployed"], found["problems"]) == (["notes", "wiki"], [])


def test_a_misspelt_kind_and_a_missing_name_are_named(read):
    misspelt, nameless = NOTES.replace("Application", "Aplication"), "apiVersion: v1\nkind: Service\n"
    assert read(OTHERS | {"apps/notes.yaml": misspelt, "notes/service.yaml": nameless})["problems"] == [
        "apps/notes.yaml:1: an Application needs `apiVersion: argoproj.io/v1alpha1` and `kind: Application`",
        "notes/service.yaml:1: this Service has no `metadata.name`",
    ]


def test_a_broken_manifest_is_named(read):
    found = read(OTHERS | {"notes/server.yaml": "kind: Deployment\nmetadata:\n\tname: notes\n"})
    assert found["problems"] == ["notes/server.yaml:3: this line is indented with a tab; YAML allows only spaces"]


def with_each_value_replaced(value, other):
    for key in range(len(value)) if isinstance(value, list) else value if isinstance(value, dict) else []:
        for changed in (other, *with_each_value_replaced(value[key], other)):
            own = copy.copy(value)
            own[key] = changed
            yield own


@pytest.mark.parametrize("other", [None, 7, "", [7], {7: []}], ids=repr)
def test_no_value_of_a_wrong_type_causes_a_traceback(read, other):
    generators = [{"list": {"elements": [{"a": "b"}]}}, {"git": {"repoURL": URL, "directories": [{"path": "web"}]}}]
    template = {key: application("set", path="web")[key] for key in ("metadata", "spec")}
    use = {"valueFrom": {"secretKeyRef": {"name": "a", "key": "b"}}}
    files = {
        "all.yaml": [
            application("web", path="web", helm={"valueFiles": ["a"], "values": "a: b"}),
            item("ApplicationSet", "set", generators=[{"matrix": {"generators": generators}}], template=template),
        ],
        "web/all.yaml": [
            workload("web", env=[use], image={"repository": "a", "tag": "b"}),
            item("ExternalSecret", "a", "external-secrets.io/v1", target={"name": "a"}, data=[{"secretKey": "b"}]),
            item("VaultStaticSecret", "a", "secrets.hashicorp.com/v1beta1", destination={"name": "a"}),
        ],
    }
    for name, items in files.items():
        for changed in with_each_value_replaced(items, other):
            json.dumps(read(files | {name: changed}))
