"""Charts, Vault's policies and releases of an app, under `apply`, the gate and `watch`."""

import re

import pytest

from Tests.Cases.charts import CHANGES
from Tests.Labs.cases import live, make

#: `watch` has a judge of its own. Each of these needs another part of it.
HARMFUL = {
    "sub-path": "claim links/links is hidden from container links in pod links/links",
    "middleware-name": 'Traefik has disabled the route .*/admin/.*"admins@kubernetescrd" does not exist',
    "backup-key": "CronJob shop/shop-backup cannot start its pod: Secret database has no key db-password",
    "does-not-build": "NOT APPLIED.*Dockerfile:6: .*syntax error",
    "claim-name": "data is gone: the claim links/links was deleted",
}


@pytest.mark.core
def test_the_gate_refuses_a_release_that_deletes_orders(charts):
    charts.work_in("shop")
    charts.git("switch", "--quiet", "--create", "release")
    make(charts, "charts", "deletes-orders")
    charts.commit()
    case = charts.only_case("gate", "--run", "--base", "main")
    assert "100 of 300 rows are gone" in case.printed and "refused: " in case.printed
    (image,) = case["change"]["images"]
    assert image["name"] == "git.acme.test/acme/shop" and image["before"] != image["after"]


@pytest.mark.parametrize("name", live("charts"))
def test_the_row(name, check_row):
    check_row(name)


def expect_harm_until_it_is_taken_back(name, project, watch):
    files = {project.folder / path: (project.folder / path).read_text() for path, _, _ in CHANGES[name]}
    start = watch.read
    make(project, "charts", name)
    assert "healthy in" not in watch.result()
    for file, text in files.items():
        file.write_text(text)
    assert "healthy in" in watch.result()
    assert re.search(HARMFUL[name], watch.file.read_text()[start:])


def test_watch_judges_each_save(charts):
    with charts.running("watch") as watch:
        assert "from the saved lab" in watch.until("up with profile", 900)
        watch.until(": healthy (in|again)", 300)
        for name in HARMFUL:
            expect_harm_until_it_is_taken_back(name, charts, watch)

        make(charts, "charts", ["ok-moved-mount", "ok-tag", "ok-route", "ok-page", "with-worker"])
        assert "healthy in" in watch.result()
        assert "Open on Sundays" in charts.drillctl("shell", "--", "curl", "-s", "https://shop.acme.test/sundays.html")

        # A save without a change accepts a loss.
        make(charts, "charts", "auth-annotation")
        assert "UNHEALTHY" in watch.result()
        (charts.folder / CHANGES["auth-annotation"][0][0]).touch()
        assert "healthy in" in watch.result()
        watch.until("not counted: pi1: page https://shop.acme.test/admin/ gave status 401", 5)

        make(charts, "charts", "worker-dies")
        assert re.search("UNHEALTHY.*sh worker .*keeps dying", watch.result())
