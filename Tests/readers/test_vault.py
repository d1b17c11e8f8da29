"""With OpenBao, which `make setup` installs, and which has Vault's API."""

import pytest

ADDRESS = "http://127.0.0.1:8200"
KEYS = "/safe/.company/lab/cluster-keys.json"
SETTINGS = """storage "raft" { path = "/srv/vault", performance_multiplier = 1 }
listener "tcp" { tls_disable = true }
api_addr = "http://127.0.0.1:8200"
cluster_addr = "https://127.0.0.1:8201"
"""
LOGIN = f"export VAULT_ADDR={ADDRESS} VAULT_TOKEN=$(jq -r .root_token {KEYS})\n"


@pytest.fixture
def vault(machine):
    machine.run("mkdir /srv/vault; cat >/tmp/vault.hcl", SETTINGS)
    machine.serve("exec bao server -config /tmp/vault.hcl", until=f"curl -s {ADDRESS}")
    machine.run(f"""mkdir -p $(dirname {KEYS})
        bao operator init -address={ADDRESS} -key-shares=1 -key-threshold=1 -format=json >{KEYS}
        {LOGIN} bao operator unseal $(jq -r '.unseal_keys_b64[0]' {KEYS})""")
    return machine


def test_a_deleted_secret_is_lost_although_it_is_still_listed(vault):
    vault.run(f"""{LOGIN} bao secrets enable kv-v2; bao policy write app - <<<'path "a" {{ capabilities = ["read"] }}'
        until bao kv put kv-v2/app/kept a=1; do :; done; bao kv put kv-v2/app/deleted a=1""")
    damage = f"""{LOGIN} bao kv delete kv-v2/app/deleted; bao policy write app - <<<'path "b" {{ policy = "read" }}'"""
    assert vault.losses(damage, "vault", vault=ADDRESS) == {
        "policy app": ["content"],
        "secret kv-v2/app/deleted": ["all"],
    }


def test_its_storage_is_one_item_and_without_a_token_it_is_not_read(vault):
    vault.run(f"rm {KEYS}")
    read = vault.read("vault", "folders", vault=ADDRESS, folders=["/srv/vault"])
    assert sorted(read) == ["folder /srv/vault", "server Vault"]
    assert (
        read["folder /srv/vault"]["server"] == "vault: server Vault"
        and "no root token" in read["server Vault"]["doubt"]
    )
