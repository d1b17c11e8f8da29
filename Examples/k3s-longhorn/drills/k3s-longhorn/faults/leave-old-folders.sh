#!/bin/bash
# Leaves two copies beside each replica of Vault's volume, like the folders of replicas that failed earlier. They lack all later
# writes. Their names come first and last, and their own dates are the newest, so only their content shows that they are old.
set -euo pipefail

volume=$(kubectl -n tools get pvc data-vault-0 -o 'jsonpath={.spec.volumeName}')
kubectl -n longhorn-system get replicas.longhorn.io -l "longhornvolume=$volume" -o json |
    jq -r '.items[].spec | "\(.nodeID) \(.diskPath)/replicas \(.dataDirectoryName)"' |
    while read -r node parent folder; do
        ssh "$node" sudo bash -s "$parent" "$folder" "$volume" <<'END'
set -euo pipefail
cd "$1"
for old in "$3"-{00000000,ffffffff}; do
    # The drill takes its backup again after the recovery.
    [ ! -e "$old" ] || continue
    mkdir "$old"
    # tar keeps holes and written zeros apart. It exits with 1 because the head changes while it is read.
    { tar --create --sparse --directory="$2" . || [ $? = 1 ]; } | tar --extract --directory="$old"
    touch "$old"
done
# A power cut must not take them away.
sync --file-system .
END
    done
