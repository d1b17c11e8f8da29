"""A release of the user's own app, from its source to the gate. Tests/Swift/Judges replays more of them."""

import re
import shutil

import office_changes
import pytest
from charts_project import SOURCE, archives
from gitops_project import Output
from releases_changes import CHANGES
from releases_project import MANIFEST
from world import save_image, shell

IMAGE = "git.acme.test/acme/shop"


def make(name, project):
    office_changes.make(name, project, CHANGES)
    project.work_in("shop")


def gate(name, project):
    shell("git switch --quiet --create release", project.place / "shop")
    make(name, project)
    project.commit_in("shop")
    return project.drillctl("gate", "--run", "--base", "main")


@pytest.mark.always
@pytest.mark.lab(minutes=6)
def test_the_gate_refuses_a_release_that_deletes_orders(releases):
    said = gate("deletes-orders", releases)
    assert "100 of 300 rows are gone" in said and "refused: " in said
    (image,) = releases.cases()["the change"]["change"]["images"]
    assert image["name"] == IMAGE and image["before"] != image["after"]


@pytest.mark.lab(minutes=4)
def test_the_gate_accepts_a_new_page_without_an_approval(releases):
    said = gate("ok-page", releases)
    assert "accepted: " in said and "warning" not in said and "approve" not in said
    assert re.search(rf"~ image {IMAGE} +\w{{12}} → \w{{12}}", said)


@pytest.mark.lab(minutes=1)
def test_the_gate_needs_no_lab_for_a_readme(releases):
    said = gate("ok-readme", releases)
    assert "accepted: " in said and "No machine was started" in said


@pytest.mark.lab(minutes=8)
def test_a_release_is_taken_back_to_the_old_image(releases):
    make("ok-column", releases)
    releases.drillctl("apply", "--bad-night")
    cases = releases.cases()
    assert [case["result"] for case in cases.values()] == ["passed"] * 3
    (there,), (back,) = (cases[name]["change"]["images"] for name in sorted(cases) if "twice" not in name)
    assert (back["before"], back["after"]) == (there["after"], there["before"])


@pytest.mark.lab(minutes=3)
def test_watch_builds_each_save_and_sees_a_dying_worker(releases, tmp_path):
    make("with-worker", releases)
    command = releases.start("watch", DRILL_RUNS=str(releases.place / "runs"))
    try:
        output = Output.of(command, tmp_path / "log")
        output.until(": healthy (in|again)", 900)
        make("ok-page", releases)
        assert "healthy in" in output.result()
        page = ["shell", "--", "curl", "-s", "https://shop.acme.test/sundays.html"]
        assert "Open on Sundays" in releases.run_once(*page, DRILL_RUNS=str(releases.place / "runs"))
        make("worker-dies", releases)
        assert re.search("UNHEALTHY.*sh worker .*keeps dying", output.result())
        make("does-not-build", releases)
        assert re.search("NOT APPLIED.*Dockerfile:6: .*syntax error", output.result())
    finally:
        command.terminate()
        command.wait(120)


@pytest.mark.lab(minutes=8)
def test_an_archive_is_not_taken_for_the_new_source(charts, tmp_path):
    """The project is one of 1.8.0: it has a Dockerfile, and no key `images`."""
    shutil.copytree(SOURCE / "images/shop", charts.place / "shop/app")
    (charts.place / "shop/Dockerfile").write_text("FROM registry.invalid/never-built\n")
    charts.commit_in("shop")
    assert "images" not in (charts.folder / MANIFEST).read_text()
    make("ok-page", charts)
    said = charts.drillctl("apply")
    assert (
        f"the lab has only an archive of {IMAGE}" in said and "--image FILE" in said and "build the image" not in said
    )
    assert charts.cases()["the change"]["result"] == "unproven"

    shell(f"bash {SOURCE}/images/build.sh && tar -rf shop.tar -C {charts.place}/shop/app www/sundays.html", tmp_path)
    save_image(f"{IMAGE}:1", tmp_path / "new.tar", tmp_path, ["shop"], Cmd=["/start"], Env=["PATH=/bin"])
    charts.drillctl("apply", "--image", tmp_path / "new.tar")
    case = charts.cases()["the change"]
    (image,) = case["change"]["images"]
    assert case["result"] == "passed" and not case["warnings"]
    assert image["isFromArchive"] and image["before"] and image["before"] != image["after"]

    charts.drillctl("apply", "--image", archives() / "shop-1.tar")
    assert "the lab has this image already" in str(charts.cases()["the change"].verdict)
