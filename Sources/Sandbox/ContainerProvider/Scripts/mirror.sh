#!/bin/bash
# The functions with which packages.sh and offers.sh download into ./root/var/tmp/mirror. It runs before each of them.
# disk/known has the packages that this host has downloaded before, and those in disk/fetched are added to them.
set -euo pipefail

work=/var/tmp/mirror
of_the_host=(/etc/resolv.conf /etc/hosts /etc/ssl/certs/ca-certificates.crt)
mkdir -p "root$work"/{lists,cache/archives}/partial disk/fetched
grep -hs '^deb ' root/etc/apt/sources.list root/etc/apt/sources.list.d/*.list >"root$work/sources.list" || true

fail() { tail -n 8 disk/log >&2; exit 1; }

from_mirror() {
    chroot root apt-get --quiet --yes -o "Dir::Etc::SourceList=$work/sources.list" -o Dir::Etc::SourceParts=/dev/null \
        -o "Dir::State::Lists=$work/lists" -o "Dir::Cache=$work/cache" "$@" >disk/log 2>&1
}

# The mirror is reached as the host reaches it. These mounts leave nothing in the files.
open_mirror() {
    for file in "${of_the_host[@]}"; do
        if [ -r "$file" ] && [ -f "root$file" ]; then mount --no-canonicalize --bind "$file" "root$file"; fi
    done
    from_mirror update --error-on=any || fail
}

close_mirror() {
    for file in "${of_the_host[@]}"; do chroot root umount "$file" 2>/dev/null || true; done
}

# apt checks only the size of a file that it finds in its cache, so the digest is checked here.
download() {
    local name digest new=()
    from_mirror install --print-uris -o Acquire::ForceHash=SHA256 "$@" || fail
    while read -r _ name _ digest; do
        if [ -f "disk/known/$name" ] && sha256sum --check --status <<<"${digest#*:}  disk/known/$name"; then
            cp "disk/known/$name" "root$work/cache/archives/"
        else
            new+=("root$work/cache/archives/$name")
        fi
    done < <(grep "^'" disk/log)
    [ ${#new[@]} -gt 0 ] || return 0
    from_mirror install --download-only "$@" || fail
    cp "${new[@]}" disk/fetched/
}
