#!/bin/bash
# Has Longhorn check its snapshots every minute instead of once a week, and waits for the first check. The fault then comes just
# after a check, which is the worst moment, and is confirmed before the next one.
set -euo pipefail

kubectl -n longhorn-system patch settings.longhorn.io snapshot-data-integrity-cronjob --type=merge \
    --patch='{"value": "{\"v1\": \"* * * * *\", \"v2\": \"0 0 */7 * *\"}"}'
until kubectl -n longhorn-system get snapshots.longhorn.io -o 'jsonpath={.items[?(@.spec.createSnapshot==true)].status.checksum}' | grep .; do
    sleep 1
done
