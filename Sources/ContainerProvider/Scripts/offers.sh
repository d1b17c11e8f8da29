#!/bin/bash
# offers.sh SUITE FOLDER MIRRORS [PACKAGE...]: gives apt in ./root a folder with these packages, and what they need, as its
# only source. Debian's own sources move to the file MIRRORS, which apt does not read. `machine.py with-root` runs it.
set -euo pipefail

say() { printf 'image: %s\n' "$*" >&2; }

suite=$1 offers=$2 mirrors=$3
shift 3
work=/var/tmp/offers
mkdir -p "root$offers" "root$work"/{lists,cache/archives}/partial

grep -hs '^deb ' root/etc/apt/sources.list root/etc/apt/sources.list.d/*.list >"root$mirrors" || true
rm -f root/etc/apt/sources.list.d/*.list
echo "# A sandbox has its own index: see sources.list.d/offers.list" >root/etc/apt/sources.list
# A drill may set the clock back.
echo "deb [trusted=yes check-date=no] file:$offers ./" >root/etc/apt/sources.list.d/offers.list

from_mirror() {
    chroot root apt-get --quiet --yes -o "Dir::Etc::SourceList=$mirrors" -o Dir::Etc::SourceParts=/dev/null \
        -o "Dir::State::Lists=$work/lists" -o "Dir::Cache=$work/cache" "$@" >disk/log 2>&1
}
fail() { tail -n 8 disk/log >&2; exit 1; }
can_install() { from_mirror install --simulate "$@"; }
download() { from_mirror install --download-only --reinstall "$@" || fail; }

if [ $# -gt 0 ]; then
    # The mirror is reached as the host reaches it. These mounts leave nothing in the files.
    for file in /etc/resolv.conf /etc/hosts /etc/ssl/certs/ca-certificates.crt; do
        if [ -r "$file" ] && [ -f "root$file" ]; then mount --no-canonicalize --bind "$file" "root$file"; fi
    done
    from_mirror update --error-on=any || fail
    if can_install "$@"; then
        download "$@"
    else
        # Packages for different machines may conflict, and a play may take one from another repository.
        for package; do
            if can_install "$package"; then
                download "$package"
            else
                say "$package is not offered, since Debian $suite cannot install it: $(grep -m1 '^E:' disk/log)"
            fi
        done
    fi
fi

chroot root bash -euo pipefail -s "$offers" "$work" "$suite" >disk/log 2>&1 <<'END' || fail
cd "$1"
shopt -s nullglob
for file in "$2"/cache/archives/*.deb; do
    # apt writes the colon of a version as %3a, which it would decode again in a file: address.
    name=${file##*/}
    name=${name//%/_}
    mv "$file" "$name"
    dpkg-deb --field "$name"
    printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$name" "$(stat -c %s "$name")" "$(sha256sum <"$name" | cut -c-64)"
done >Packages
printf 'Codename: %s\nDate: %s\nSHA256:\n %s %s Packages\n' \
    "$3" "$(date -Ru)" "$(sha256sum <Packages | cut -c-64)" "$(stat -c %s Packages)" >Release
rm -r "$2"
apt-get update --error-on=any
END
