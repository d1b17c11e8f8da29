#!/bin/bash
# Copies to ~/backups what a blank machine is filled from. Run it daily, after the machines' dumps.
# The last copy is replaced only by a complete one.
set -euo pipefail
umask 077

new=$(mktemp -d ~/backups.XXXXXX)
trap 'rm -rf "$new"' EXIT
cd "$new"

# fetch MACHINE KIND: copies the newest dump of this kind, and prints when it was taken.
fetch() {
    local newest
    newest=$(ssh -n "$1" ls "/mnt/backups/$2" | tail -n 1)
    mkdir "$2"
    ssh -n "$1" sudo tar -C "/mnt/backups/$2/${newest:?$1 has no dump of $2}" -c . | tar -C "$2" -x --same-permissions --no-same-owner
    echo "$newest"
}
{ fetch pi2 postgres; fetch pi2 gitea; fetch pi3 documents; } | sort | sed -n 1p >taken
fetch pi1 etcd >/dev/null

# The machines keep neither of these, since both hold secrets.
ssh -n pi2 sudo docker exec postgres pg_dumpall --globals-only >roles.sql
VAULT_TOKEN=$(jq -r .root_token /safe/cluster-keys.json) vault operator raft snapshot save vault.snap

rm -rf ~/backups
mv "$new" ~/backups
