"""The built-in cluster refuses what k3s, Longhorn and Argo CD refuse, and no more."""

import charts_changes
import office_changes
import pytest
import releases_changes

pytestmark = pytest.mark.lab(minutes=6)


def verdict_on(name, project, changes):
    office_changes.make(name, project, changes)
    project.work_in(project.edited_repository())
    project.drillctl("apply")
    return project.cases()["the change"]


@pytest.mark.parametrize(
    ("name", "result", "words"),
    [
        ("top-of-volume", "failed", "lost+found"),
        ("shared-folder", "failed", "ReadWriteMany of claim links/shared is refused"),
        ("wildcard-host", "unproven", "wildcard host of IngressRoute links/teams"),
        ("second-hosts", "failed", "CoreDNS refuses"),
        ("within-defaults", "passed", "checks hold"),
    ],
)
def test_a_change_of_a_chart(charts, name, result, words):
    case = verdict_on(name, charts, charts_changes.CHANGES)
    assert case["result"] == result and words in case["reason"], case.said


@pytest.mark.parametrize(("name", "is_left_out"), [("ok-hook-with-new-tag", False), ("ok-hook-can-wait", True)])
def test_a_release_passes_if_it_gets_its_hook_or_needs_none(releases, name, is_left_out):
    office_changes.make("with-hook", releases, releases_changes.CHANGES)
    releases.commit_in("shop")
    case = verdict_on(name, releases, releases_changes.CHANGES)
    assert case["result"] == "passed", case.said
    assert ("tried without the hook" in str(case["notes"])) == is_left_out
