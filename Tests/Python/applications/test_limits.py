"""A file that is past a limit is named with that limit, and `init` reads the others."""

import os
import shutil

import pytest
from gitops import documents, limits
from gitops.reading import render, tree
from repository import URL, application, item, workload

OTHERS = {"apps/notes.yaml": [application("notes", path="notes")], "notes/all.yaml": [workload("notes")]}
REPEATS = "aliases repeat more than the limit of 50000 values or 16 MB"
DEEP = "this is nested deeper than the limit of 100 levels"


def aliases(levels):
    return "a0: &a0 x\n" + "".join(f"a{n + 1}: &a{n + 1} [{f'*a{n}, ' * 10}]\n" for n in range(levels))


EXCESSIVE = {
    "aliases": (aliases(9), f"6: {REPEATS}"),
    "aliases in many documents": ("---\n".join([aliases(4)] * 9), f"28: {REPEATS}"),
    "aliases of a long text": (f"a: &a {'x' * 2**20}\nb: [{'*a, ' * 20}]\n", f"2: {REPEATS}"),
    "an alias of its own mapping": ("a: 1\nb: &b {again: *b}\n", "2: the alias `*b` is inside its own anchor"),
    "nesting": ("a: " + "[" * 100_000 + "]" * 100_000, f"1: {DEEP}"),
    "nesting by aliases": ("".join(f"- &a{n + 1} [*a{n}]\n" for n in range(200)), f"100: {DEEP}"),
    "values": ("a:\n" + "- 1\n" * 200_000, "199999: this document has more than the limit of 200000 values"),
    "size": ("#" * 2**24 + "\n", " this file is larger than the limit of 16 MB"),
    "a long number": ("a: " + "1" * 5000, "1: a value does not fit its type"),
}


@pytest.mark.parametrize("name", EXCESSIVE)
def test_a_file_past_a_limit_is_named(read, name):
    text, problem = EXCESSIVE[name]
    found = read(OTHERS | {"notes/settings.yaml": text})
    (said,) = found["problems"]
    assert said.startswith(f"notes/settings.yaml:{problem}")
    assert found["deployed"] == ["notes"]


def test_a_file_at_the_limits_is_read():
    (found,) = documents.parse(aliases(4) + "deep: " + "[" * (limits.LEVELS - 1) + "]" * (limits.LEVELS - 1), "a")
    assert found["a1"] == ["x"] * 10


@pytest.fixture
def program(tmp_path_factory, monkeypatch):
    """Puts a script on the PATH in the place of Helm."""
    folder = tmp_path_factory.mktemp("programs")
    monkeypatch.setenv("PATH", f"{folder}:{os.environ['PATH']}")

    def helm(script):
        (folder / "helm").write_text(f"#!{shutil.which('bash')}\n{script}\n")
        (folder / "helm").chmod(0o755)

    return helm


CHART = {"notes/Chart.yaml": "name: notes\n", "notes/templates/all.yaml": "{}"}


def test_helm_does_not_get_values_that_are_past_a_limit(read, program):
    program("echo started >&2; exit 1")
    assert read(OTHERS | CHART | {"notes/values.yaml": aliases(9)})["problems"] == [
        f"notes/values.yaml:6: {REPEATS}; use fewer of them"
    ]


@pytest.mark.parametrize(
    ("script", "limit"),
    [("while :; do :; done", "limit of 1 s of processor time"), ("exec yes", "larger than the limit of 16 MB")],
)
def test_a_template_without_an_end_is_stopped(read, program, monkeypatch, script, limit):
    monkeypatch.setattr(render, "SECONDS", 1)
    program(script)
    (said,) = read(OTHERS | CHART)["problems"]
    assert said.startswith("notes: helm cannot render it: ") and limit in said


def test_the_name_of_a_release_is_no_option(read, program):
    program('[ "${*: -3:2}" = "-- -old" ]')
    release = application("notes", path="notes", helm={"releaseName": "-old"})
    assert read(CHART | {"apps/notes.yaml": [release]})["problems"] == []


def test_a_matrix_cannot_make_any_number_of_applications(read):
    ten = {"list": {"elements": [{"n": n} for n in range(10)]}}
    many = item("ApplicationSet", "many", generators=[{"matrix": {"generators": [ten] * 9}}], template={"a": URL})
    assert read(OTHERS | {"apps/many.yaml": [many]})["problems"] == [
        "apps/many.yaml:1: a generator makes more than the limit of 5000 Applications; split it"
    ]


def test_a_chain_of_applications_has_a_limit(read):
    files = {f"level{n}/next.yaml": [application(f"a{n}", path=f"level{n + 1}")] for n in range(22)}
    said = read(files | {"level22/all.yaml": [workload("last")]})["problems"]
    assert "level20/next.yaml:1: Applications are nested deeper than the limit of 20 levels" in said


def test_a_folder_of_applications_is_not_listed_again_for_each(read, monkeypatch):
    listed, real = [], tree.manifests
    monkeypatch.setattr(
        tree, "manifests", lambda folder, is_recursive: listed.append(folder) or real(folder, is_recursive)
    )
    files = {f"apps/{n}.yaml": [application(f"app{n}", path="notes")] for n in range(50)}
    assert read(OTHERS | files)["roots"] == ["apps"]
    assert len(listed) == 2
