#!/bin/bash
# Initialises a new Vault, and lets the operator read the canary and the ledger's client write.
set -euo pipefail
umask 077
# If the client gives up on a slow `init`, Vault goes on, and nobody ever gets its key.
export VAULT_CLIENT_TIMEOUT=10m

curl --fail --silent --show-error --max-time 10 --retry 900 --retry-delay 1 --retry-all-errors "$VAULT_ADDR/v1/sys/init"
# The only key to the data must never be overwritten.
if [ ! -s /safe/cluster-keys.json ]; then
    vault operator init -key-shares=1 -key-threshold=1 -format=json >/safe/cluster-keys.json
fi
bash "$(dirname "$0")/unseal.sh"
VAULT_TOKEN=$(jq -r .root_token /safe/cluster-keys.json)
export VAULT_TOKEN

vault read sys/mounts/kvv2 >/dev/null 2>&1 || vault secrets enable -path=kvv2 kv-v2
vault read sys/auth/kubernetes >/dev/null 2>&1 || vault auth enable kubernetes
vault write auth/kubernetes/config kubernetes_host=https://kubernetes.default.svc
vault write auth/kubernetes/role/canary bound_service_account_names=canary bound_service_account_namespaces=tools \
    audience=vault token_policies=canary token_ttl=10m
vault policy write canary - <<<'path "kvv2/data/canary" { capabilities = ["read"] }'
vault policy write ledger - <<'END'
path "kvv2/data/canary" { capabilities = ["create", "update"] }
path "kvv2/data/ledger/*" { capabilities = ["create", "update", "read"] }
path "kvv2/metadata/ledger/*" { capabilities = ["read", "list"] }
END
vault kv put -mount=kvv2 canary value=first

# A checkpoint may be restored long after a token's usual 32 days.
vault auth tune -max-lease-ttl=87600h token
token=$(vault token create -orphan -policy=ledger -ttl=87600h -field=token)
echo "$token" >/safe/ledger-token
