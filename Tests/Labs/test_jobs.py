"""The lab `jobs`: only what the real scheduler starts is a backup, and only a page shows that a site works."""

import re

import pytest


@pytest.fixture(scope="module")
def drafted(new_project):
    project = new_project("jobs")
    project.said = project.draft("--profile", "box")
    return project


@pytest.mark.parametrize(
    ("job", "reason"),
    [
        ("crontab of root: dated", "cron ends the command at its first `%`"),
        ("crontab of root: save-lost", "a program is not on cron's PATH"),
        ("/etc/cron.daily/backup.sh", "run-parts ignores it: its name"),
        ("/etc/cron.d/backup.cron: tar", "cron ignores /etc/cron.d/backup.cron: its name"),
        ("/etc/cron.d/writable: tar", "cron ignores /etc/cron.d/writable: INSECURE MODE"),
        ("forgotten.timer", "it is disabled"),
        ("/etc/cron.d/moved: send", "a program was not found (/bin/sh: 1: /opt/old/send: not found)"),
        ("/etc/cron.d/no-day: tar", "no day matches `0 3 30 2 *`"),
        ("no-day.timer", "no future day matches `*-02-30 00:00:00`"),
        ("unstarted.timer", "it counts from its last run"),
        ("timers of bob: personal.timer", "it needs a login of its user"),
    ],
)
def test_a_job_that_never_runs_is_named_with_the_reason(drafted, job, reason):
    assert f"The job `{job}` on box never runs: {reason}" in drafted.said


def test_the_table_credits_only_what_a_job_has_read(drafted):
    assert "fails in the lab" not in drafted.said
    assert dict(re.findall(r"(?m)^box: (.+?)  +(.+?)  ", drafted.said)) == {
        "/home/ann": "not known",
        "/home/bob": "not known",
        "/srv/lost": "nothing seen",
        "/srv/timed": "backup",
        "/srv/first": "tar",
        "/srv/second": "tar",
        "/srv/periodic": "tar",
        "/srv/personal": "personal",
        "/srv/third": "cp",
        "/srv/mirrored": "rsync",
        "/srv/uploads": "uploads",
        "database /srv/app/app.db": "not known",
    }


@pytest.mark.parametrize(
    ("drill", "job"), [("RestoreTimed", "backup.timer"), ("RestoreFirst", "/etc/cron.d/variables: tar")]
)
def test_a_drafted_drill_names_its_job_and_passes(drafted, drill, job):
    assert drafted.manifest["drills"][drill]["cases"][0]["backup"]["job"] == job
    drafted.drillctl("run", drill)
    assert drafted.cases()["data deleted"]["result"] == "passed"


def test_a_drill_fails_if_its_job_never_runs_and_can_be_judged_again(drafted):
    drafted.drillctl("run", "Mistakes")
    cases = drafted.cases()
    assert cases["percent"].said.startswith("failed: the job `crontab of root: dated` on box never runs; cron ends")
    assert "never runs; no day matches" in cases["30 February"].said
    assert "never runs; cron is not running" in cases["stopped cron"].said
    record = cases["percent"].folder / "local/record.json"
    assert "failed: Mistakes / percent: the job" in drafted.drillctl("recheck", record)


def test_each_site_has_a_probe_that_reaches_its_app_or_is_named(drafted):
    probes = drafted.manifest["probes"]
    for name in ("lan.test", "cloud.www", "example.test", "wiki", "wiki at port 81 on box", "port 81/git/ on box"):
        assert probes[name].get("status") == 200 or probes[name]["run"].endswith("= 200")
    assert re.findall(r"no probe shows that (.+?) works", drafted.said) == ["private.test", "public.test"]
