"""restic backs up to a bucket, which outlives the machine."""


def test_a_destroyed_machine_is_restored_from_the_bucket(new_project):
    case = new_project("bucket").only_case("run")
    assert case["result"] == "passed", case.said
    stand_ins = {one["component"]: one["standIn"] for one in case["sandbox"]["substitutions"]}
    assert stand_ins["buckets"].startswith("MinIO")


def test_it_fails_if_only_that_machine_had_the_password(new_project):
    project = new_project("bucket")
    project.edit("site.yml", "keeps_password: true", "keeps_password: false")
    said = project.only_case("run").said
    assert said.startswith("failed: RECOVERY.md:") and "wrong password or no key found" in said
