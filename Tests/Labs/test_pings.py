"""An app in a container of Docker, which is built from its Dockerfile and used behind its login."""

import pytest

from Tests.Labs.cases import live


@pytest.mark.parametrize("name", live("pings"))
def test_the_row_whose_evidence_has_no_password(name, check_row):
    case = check_row(name)
    texts = [file.read_text() for file in case.folder.rglob("*") if file.is_file()]
    assert texts and not any("stand-in-for-admin" in text for text in [case.printed, *texts])
