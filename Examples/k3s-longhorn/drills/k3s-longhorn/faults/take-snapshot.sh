#!/bin/bash
# Takes a snapshot of Vault's volume, as a recurring job would. Only a snapshot can be compared between replicas.
# The drill takes its backup again after the recovery, so each snapshot gets a name of its own.
set -euo pipefail

snapshot=$(kubectl create --output=name --filename=- <<END
apiVersion: longhorn.io/v1beta2
kind: Snapshot
metadata: {namespace: longhorn-system, generateName: drill-}
spec:
  volume: $(kubectl -n tools get pvc data-vault-0 -o 'jsonpath={.spec.volumeName}')
  createSnapshot: true
END
)
kubectl -n longhorn-system wait "$snapshot" --for='jsonpath={.status.readyToUse}=true' --timeout=100s
