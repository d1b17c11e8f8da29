#!/bin/bash
# attached-to.sh NODE: succeeds if Vault's volume is attached to that node.
set -euo pipefail

volume=$(kubectl -n tools get pvc data-vault-0 -o 'jsonpath={.spec.volumeName}')
node=$(kubectl -n longhorn-system get volumes.longhorn.io "$volume" -o 'jsonpath={.status.currentNodeID}')
echo "Vault's volume is attached to ${node:-no node}"
[ "$node" = "$1" ]
