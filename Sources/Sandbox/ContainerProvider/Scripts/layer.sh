#!/bin/bash
# layer.sh TREE DEBS COMMAND...: runs a `machine.py with-root` whose disk is TREE.disk, and keeps its changes as TREE.
# The folder DEBS has the packages that this host has downloaded, and gets the new ones (mirror.sh).
set -euo pipefail
shopt -s nullglob

tree=$1 debs=$2
shift 2
# The machine's root has the id 1 here.
install --directory --owner=1 --group=1 "$tree.disk"
install --directory "$tree.disk/known"
find "$debs" -name '*.deb' -exec ln --target-directory="$tree.disk/known" {} +
"$@"
for file in "$tree.disk"/fetched/*.deb; do
    chown --no-dereference 0:0 "$file"
    mv "$file" "$debs/"
done
mv "$tree.disk/upper" "$tree"
rm -rf "$tree.disk" "$tree.disk.stage"
