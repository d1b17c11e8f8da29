#!/bin/bash
# Installs an admission webhook with a common mistake: it fails closed, and does not exempt its own pod.
set -euo pipefail

# Each rendering has a new certificate, which a running webhook would not read.
if kubectl get validatingwebhookconfiguration images; then exit; fi

helm template faults/webhook >/tmp/webhook.yaml
kubectl apply --filename /tmp/webhook.yaml --selector '!configuration'
kubectl -n admission rollout status deployment/webhook --timeout=10m
kubectl apply --filename /tmp/webhook.yaml --selector configuration

until (kubectl run test --image=example.org/foreign --dry-run=server 2>&1 || true) | grep 'denied the request'; do
    [ "$SECONDS" -lt 900 ] || { echo "the webhook does not refuse a foreign image" >&2; exit 1; }
    sleep 0.5
done
