#!/bin/bash
# back-up.sh SERVER FILE: saves a running k3s server that has SQLite as its datastore. The server needs sqlite3.
# FILE contains every Secret of the cluster, and the token that decrypts its CAs. It is replaced only by a good backup.
set -euo pipefail
umask 077

[ $# = 2 ] || { echo 'usage: back-up.sh SERVER FILE' >&2; exit 64; }
trap 'rm -f "$2.new"' EXIT

ssh "$1" sudo bash -euo pipefail >"$2.new" <<'END'
server=var/lib/rancher/k3s/server
copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
mkdir -p "$copy/$server/db"
# Never copy state.db as a file: the newest writes are in state.db-wal, even after k3s has stopped.
sqlite3 -readonly -cmd '.timeout 10000' "/$server/db/state.db" "VACUUM INTO '$copy/$server/db/state.db'"
[ "$(sqlite3 "$copy/$server/db/state.db" 'PRAGMA integrity_check')" = ok ] || { echo 'state.db is damaged' >&2; exit 1; }
tar --create --directory "$copy" "$server/db/state.db" --directory / "$server/token" etc/rancher/node/password
END
mv "$2.new" "$2"
