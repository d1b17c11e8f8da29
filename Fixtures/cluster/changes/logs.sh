#!/bin/bash
# Prints the last log lines of each pod that is not ready, or else those of the app and of its way to the database.
set -euo pipefail

pods=$(kubectl get pods --all-namespaces --output=json | jq -r '.items[]
    | select(any(.status.conditions[]?; .type == "Ready" and .status == "True") | not)
    | "\(.metadata.namespace) \(.metadata.name)"')
while read -r namespace pod; do
    kubectl --namespace="$namespace" logs "$pod" --all-containers --tail=5 2>&1 | sed "s|^|$pod: |" || true
done <<<"${pods:-$'tools deployment/pgbouncer\nerp deployment/erp'}"
