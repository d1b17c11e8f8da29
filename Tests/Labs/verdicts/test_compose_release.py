"""A release of the image of a Compose service, in a lab that the user's own steps build."""

import shutil
from pathlib import Path

import pytest
from releases_project import programs

IMAGE = "registry.acme.test/gallery"

pytestmark = pytest.mark.lab(minutes=4)


@pytest.fixture(scope="module")
def project(new_project):
    project = new_project(Path(__file__).with_name("gallery"))
    app = project.folder / "app"
    app.mkdir()
    shutil.copy(programs() / "bin/busybox", app)
    (app / "start").write_text("exec /busybox httpd -f -p 8080 -h /www\n")
    (app / "index.html").write_text("gallery\n")
    (app / "Dockerfile").write_text("FROM scratch\nCOPY busybox start /\nCOPY index.html /www/\n")
    project.edit(
        "compose.yml", 'command: [/busybox, httpd, -f, -p, "8080", -h, /www]', "command: [/busybox, sh, /start]"
    )
    project.edit("compose.yml", "    environment:", f"    image: {IMAGE}:stable\n    environment:")
    project.edit("drills/box/profile.yml", "changes:\n", f"images:\n  {IMAGE}: app\nchanges:\n")
    project.edit("drills/box/profile.yml", "paths: compose.yml", "paths: [compose.yml, app/**]")
    project.commit()
    return project


def apply(project, file, text):
    project.git("checkout", "--quiet", "app")
    (project.folder / "app" / file).write_text(text)
    project.drillctl("apply")
    return project.cases()["the change"]


def test_a_new_page_passes(project):
    case = apply(project, "index.html", "the new gallery\n")
    assert case["result"] == "passed" and not case["warnings"], case.said
    assert [image["name"] for image in case["change"]["images"]] == [IMAGE]


def test_a_release_that_deletes_photos_fails(project):
    case = apply(project, "start", "/busybox rm -f /photos/1?.jpg\nexec /busybox httpd -f -p 8080 -h /www\n")
    assert case["result"] == "failed" and "10.jpg" in str(case.verdict), case.said
