#!/bin/bash
# Unseals Vault as soon as it answers, and waits until it serves. The key goes through a pipe, never into an argument list.
set -euo pipefail
ask() { curl --fail --silent --show-error --output /dev/null --max-time 30 --retry 600 --retry-delay 1 --retry-all-errors "$@"; }

# After a boot, Longhorn salvages the volume and deletes the pod that had started before. Its successor would be sealed again.
ask "$VAULT_ADDR/v1/sys/seal-status"
volume=$(kubectl -n tools get pvc data-vault-0 -o 'jsonpath={.spec.volumeName}')
asked=$(kubectl -n longhorn-system get volumes.longhorn.io "$volume" -o 'jsonpath={.status.remountRequestedAt}')
until kubectl -n tools get pod vault-0 -o json | jq -e --arg asked "$asked" '.status.startTime >= $asked' >/dev/null; do sleep 2; done

jq '{key: .unseal_keys_b64[0]}' /safe/cluster-keys.json | ask --data @- "$VAULT_ADDR/v1/sys/unseal"
ask "$VAULT_ADDR/v1/sys/health"
