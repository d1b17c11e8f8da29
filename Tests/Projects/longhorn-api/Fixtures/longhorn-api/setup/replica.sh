#!/bin/bash
# replica.sh FOLDER: makes a replica's sparse files. The head and Longhorn's own snapshot differ in each, as they may in a real one.
set -euo pipefail

mkdir -p "$1"
cd "$1"
# Longhorn marks each of its disks with this file.
echo '{}' >../../longhorn-disk.cfg
size=$((2 << 30)) parent='' number=0

# image FILE MEBIBYTE USER_CREATED TEXT: adds an image to the chain, with data at that offset.
image() {
    truncate --size="$size" "$1"
    seq --format="$4 %g" 20000 | dd of="$1" bs=1M seek="$2" conv=notrunc status=none
    # A snapshot keeps the name that it had as the head.
    printf '{"Name":"volume-head-%03d.img","Parent":"%s","Removed":false,"UserCreated":%s,"Created":"%s","Labels":null}\n' \
        "$number" "$parent" "$3" "$(date -u +%FT%TZ)" >"$1.meta"
    previous=$parent parent=$1 number=$((number + 1))
}

if [[ $1 = */pvc-* ]]; then
    image volume-snap-monday.img 100 true monday
    image volume-snap-tuesday.img 1500 true tuesday
    image volume-snap-0d9f6c2e.img 7 false "$1"
fi
image "volume-head-00$number.img" 30 false "$1"
printf '{"Size":%d,"Head":"%s","Dirty":true,"Rebuilding":false,"Error":"","Parent":"%s","SectorSize":512,"BackingFilePath":""}\n' \
    "$size" "$parent" "$previous" >volume.meta
