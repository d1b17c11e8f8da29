"""One `drillctl watch` on the project `charts`, through harmful and harmless changes."""

import os
import re
import subprocess
import tempfile
from contextlib import contextmanager

import office_changes
import pytest
from charts_changes import CHANGES, LINKS
from charts_project import charts_project
from gitops_project import DRILLCTL, Output

HARMFUL = {
    "sub-path": "claim links/links is hidden from container links in pod links/links",
    "middleware-name": 'Traefik has disabled the route .*/admin/.*"admins@kubernetescrd" does not exist',
    "auth-annotation": "page https://shop.acme.test/admin/ gave status 401, and now gives status 200",
    "worker-labels": "Service shop/shop leads to 2 pods, and is refused by shop-worker-",
    "home-only-dropped": "route https://go.acme.test/api/ reaches its app without middleware localIp@file",
    "node-port": "node port for port 80 of shop/shop serves https://shop.acme.test/admin/ without a login",
    "backup-key": "CronJob shop/shop-backup cannot start its pod: Secret database has no key db-password",
    "hook-account": r'after [\d.]+ s: shop: Job migrate: FailedCreate: .*serviceaccount "migrate" not found',
    "claim-name": "data is gone: the claim links/links was deleted",
}
#: The harmless changes are made on top of each other. These add an app, or edit the same lines as others.
APART = ("ok-second-app", "ok-tuning", "ok-observed")
HARMLESS = [name for name in CHANGES if name.startswith("ok-") and name not in APART]

pytestmark = pytest.mark.lab(minutes=5)


@pytest.fixture(scope="module")
def project():
    with charts_project() as project:
        yield project


@pytest.fixture(scope="module")
def watch(project, tmp_path_factory):
    log = tmp_path_factory.mktemp("watch") / "log"
    with log.open("w") as file, tempfile.TemporaryDirectory(dir="/var/tmp") as runs:
        variables = os.environ | {"DRILL_RUNS": runs}
        process = subprocess.Popen([DRILLCTL, "watch"], cwd=project.folder, env=variables, stdout=file, stderr=file)
        try:
            output = Output(process, log)
            output.until("up with profile", 900)
            output.until(": healthy (in|again)", 300)
            yield output
        finally:
            process.terminate()
            process.wait(120)


@contextmanager
def taken_back(name, project, watch):
    """Makes a change, and expects a healthy lab after it is taken back."""
    files = [project.folder / path for path, _, _ in CHANGES[name]]
    texts = {file: file.read_text() if file.exists() else None for file in files}
    office_changes.make(name, project, CHANGES)
    try:
        yield
    finally:
        for file, text in texts.items():
            file.unlink() if text is None else file.write_text(text)
        result = watch.result()
    assert "healthy in" in result


@pytest.mark.parametrize("name", HARMFUL)
def test_a_harmful_change_is_unhealthy_until_it_is_taken_back(name, project, watch):
    start = len(watch.file.read_text())
    with taken_back(name, project, watch):
        assert "UNHEALTHY" in watch.result()
    assert re.search(HARMFUL[name], watch.file.read_text()[start:])


def test_a_new_application_comes_and_goes(project, watch):
    with taken_back("ok-second-app", project, watch):
        assert "healthy in" in watch.result()


@pytest.mark.parametrize("name", HARMLESS)
def test_a_harmless_change_is_healthy(name, project, watch):
    office_changes.make(name, project, CHANGES)
    assert "healthy in" in watch.result()


def test_a_save_without_a_change_accepts_a_loss(project, watch):
    office_changes.make("auth-annotation", project, CHANGES)
    assert "UNHEALTHY" in watch.result()
    (project.folder / CHANGES["auth-annotation"][0][0]).touch()
    assert "healthy in" in watch.result()
    watch.until("not counted: pi1: page https://shop.acme.test/admin/ gave status 401", 5)


def test_a_dropped_path_from_a_field_of_the_pod_hides_data(project, watch):
    file, mount = f"{LINKS}app.yaml", "mountPath: /var/lib/links"
    variable = "          env: [{name: PLACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}]\n"
    project.edit(file, "          envFrom:", variable + "          envFrom:")
    assert "healthy in" in watch.result()
    project.edit(file, mount, f'{mount}, subPathExpr: "$(PLACE)"')
    watch.result()
    (project.folder / file).touch()
    assert "healthy in" in watch.result()
    project.edit(file, ', subPathExpr: "$(PLACE)"', "")
    assert "data is hidden" in watch.result()
