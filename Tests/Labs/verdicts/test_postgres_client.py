"""The operator's pg_dump is that of the lab's server, whichever the host has."""

from pathlib import Path

import pytest

pytestmark = pytest.mark.lab(minutes=1)


def test_the_client_comes_from_the_server(new_project):
    project = new_project(Path(__file__).parent / "office")
    mark = "ssh office 'sudo sed -i s/Debian/Office/g /usr/lib/postgresql/*/bin/pg_dump'"
    with project.up() as own:
        assert "(Office " in project.drillctl("shell", "--", "sh", "-c", f"{mark} && pg_dump --version", **own)
