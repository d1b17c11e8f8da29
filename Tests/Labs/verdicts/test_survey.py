"""The survey's readers against the real programs, on the one machine of the folder `databases`."""

from pathlib import Path

import pytest

pytestmark = pytest.mark.lab(minutes=3)


@pytest.fixture(scope="module")
def cases(new_project):
    project = new_project(Path(__file__).parent / "databases")
    project.drillctl("run")
    return project.cases()


def test_the_same_data_in_other_files_passes_and_so_does_a_counter(cases):
    survey = cases["right"]["survey"]
    assert cases["right"]["result"] == "passed" and not survey["notRead"] and not survey["onlyCounted"]
    assert survey["compared"]["row"] == 1_000_004
    assert "box: table users in database wiki" in survey["changesByItself"]


def test_each_small_harm_is_named(cases):
    assert cases["wrong"]["result"] == "failed"
    assert sorted(cases["wrong"]["survey"]["differences"]) == [
        "box: database wiki no longer grants SELECT to 'reader'@'localhost'",
        "box: file /srv/wiki/one has different content",
        r"box: file /srv/wiki/tw\xf6 had owner root:root, has deploy:deploy",
        "box: repository /srv/wiki/pages/.git had 2 commits, has 1, "
        "and has the target of refs/heads/main, but not as it was",
        "box: table big has lost or changed 1 of its 1000000 rows (database postgres)",
        "box: table feeds had 2 rows, has 0 (database /opt/feeds/feeds.db)",
        "box: table users has other values of picture in 1 of its 2 rows (database wiki)",
    ]
