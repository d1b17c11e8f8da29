"""restic backs up to a bucket, which outlives the machine, in the lab of the folder `bucket`."""

from pathlib import Path

import pytest

pytestmark = pytest.mark.lab(minutes=2)


@pytest.fixture
def project(new_project):
    return new_project(Path(__file__).parent / "bucket")


def test_a_destroyed_machine_is_restored_from_the_bucket(project):
    project.drillctl("run")
    case = project.cases()["destroyed"]
    assert case["result"] == "passed", case.said
    stand_ins = {one["component"]: one["standIn"] for one in case["sandbox"]["substitutions"]}
    assert stand_ins["buckets"].startswith("MinIO")


def test_it_fails_if_only_that_machine_had_the_password(project):
    project.edit("site.yml", "keeps_password: true", "keeps_password: false")
    project.drillctl("run")
    said = project.cases()["destroyed"].said
    assert said.startswith("failed: RECOVERY.md:") and "wrong password or no key found" in said
