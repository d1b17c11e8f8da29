"""The lab's app with tokens and leases of one minute. Vault extends a lease to three minutes at most.

These mostly wait, for a quarter of an hour. So `make soak LEASES=1` runs them, and `make test-all` does not.
"""

import time

import pytest

from Tests.Labs.factory import DRILLCTL, MANIFEST, make_project

MODULE = "../tools/vault/modules/app_roles/main.tf"
SQL = "INSERT INTO orders VALUES (session_user) RETURNING login"
WRITE = f"kubectl -n webapp exec deployment/orders -- psql -qAtc '{SQL}'"
AS_ROOT = "VAULT_TOKEN=$(jq -r .root_token /safe/cluster-keys.json)"


@pytest.fixture(scope="module")
def leased(tmp_path_factory, world):
    project = make_project(tmp_path_factory, world, base="three-nodes")
    project.edit(MODULE, "  creation_statements", "  default_ttl = 60\n  max_ttl = 180\n  creation_statements")
    project.edit(MODULE, "  token_policies", "  token_ttl = 60\n  token_policies")
    try:
        project.run(DRILLCTL, "up")
        yield project
    finally:
        project.run(DRILLCTL, "down", "--all")


def write_within(project, seconds):
    """The login with which the app has written."""
    return project.as_operator(f'timeout {seconds} sh -c "until {WRITE}; do sleep 1; done"')


def test_the_app_writes_for_five_minutes(leased):
    end, logins = time.monotonic() + 300, set()
    while time.monotonic() < end:
        # kubectl may choose a pod that is being replaced.
        logins.add(write_within(leased, 15))
        time.sleep(10)
    # Without renewals there would be a new login every 40 seconds.
    assert 2 <= len(logins) <= 4, logins


def test_it_writes_again_after_a_seal_that_has_outlasted_the_lease(leased):
    before = write_within(leased, 15)
    leased.as_operator(f"{AS_ROOT} vault operator seal")
    leases = "SELECT 1 FROM pg_roles WHERE isfinite(rolvaliduntil) AND rolvaliduntil > now()"
    valid = f"psql -h pi2 -U postgres -Atc '{leases}' | grep -q 1"
    leased.as_operator(f'timeout 120 sh -c "while {valid}; do sleep 2; done"')
    leased.as_operator("jq -j '.unseal_keys_b64[0]' /safe/cluster-keys.json | vault write sys/unseal key=-")
    leased.as_operator("kubectl -n webapp wait --for=condition=Ready vaultdynamicsecret/database")
    leased.as_operator("kubectl -n webapp rollout status deployment/orders --timeout=90s")
    assert write_within(leased, 60) != before


def test_it_writes_after_the_drafted_drill(leased):
    leased.run(DRILLCTL, "init")
    leased.run(DRILLCTL, "down", "--all")
    leased.edit(MANIFEST, "\nprobes:\n", f'\nprobes:\n  an order: {{run: "{WRITE}"}}\n')
    leased.run(DRILLCTL, "run", "VaultSeal")
