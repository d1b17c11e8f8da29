#!/bin/bash
# Succeeds if the shop's pod on each node finds the Service by its name, and reaches the pod on pi1 across the nodes.
set -euo pipefail

pod_on() { kubectl -n shop get pods --field-selector "spec.nodeName=$1" -o "jsonpath={.items[0].$2}"; }

first=$(pod_on pi1 status.podIP)
for node in pi1 pi2 pi3; do
    kubectl -n shop exec "$(pod_on "$node" metadata.name)" -- \
        timeout 5 wget -q -O - http://shop.shop.svc.cluster.local/hostname "http://$first:8080/hostname"
done
