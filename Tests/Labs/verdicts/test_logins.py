"""The way to a first login: `init` drafts the entry, and a wrong password is an error that says what was seen."""

from pathlib import Path

import office_changes
import pytest
from erp_changes import CHANGES

MANIFEST = "drills/sandbox/profile.yml"
ENTRY = 'logins:\n  - {url: "http://office/", user: admin, password: stand-in-for-admin}\n'


@pytest.mark.lab(minutes=3)
def test_a_drafted_login_needs_its_password_which_reaches_no_evidence(new_project):
    project = new_project(Path(__file__).with_name("erp"))
    manifest = project.folder / MANIFEST
    project.edit(MANIFEST, ENTRY, "")
    project.commit()
    with project.up() as own:
        assert "not covered: the pages behind http://office/" in project.drillctl("init", **own)
        drafted = manifest.read_text()
        project.drillctl("init", **own)
    assert manifest.read_text() == drafted and "logins" not in project.manifest

    project.edit(MANIFEST, "# logins:\n#   - {", "logins:\n  - {")
    project.edit(MANIFEST, "password: stand-in}", "password: not-the-right-one}")
    project.commit()
    office_changes.make("missing-module", project, CHANGES)
    printed = project.drillctl("apply")
    (case,) = project.cases().values()
    assert case["result"] == "unproven" and "its form again, which says `Wrong user or password`" in case["reason"]
    evidence = [file.read_bytes() for file in (project.folder / "evidence").rglob("*") if file.is_file()]
    assert evidence and not any(b"not-the-right-one" in text for text in [printed.encode(), *evidence])
