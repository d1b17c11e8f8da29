#!/bin/bash
# offers.sh SUITE FOLDER MIRRORS [PACKAGE...]: gives apt in ./root a folder with these packages, and what they need, as its
# only source. Debian's own sources move to the file MIRRORS, which apt does not read.
# `machine.py with-root` runs it, after mirror.sh.
set -euo pipefail

say() { printf 'image: %s\n' "$*" >&2; }

suite=$1 offers=$2 mirrors=$3
shift 3
work=/var/tmp/mirror
mkdir -p "root$offers"

cp "root$work/sources.list" "root$mirrors"
rm -f root/etc/apt/sources.list.d/*.list
echo "# A sandbox has its own index: see sources.list.d/offers.list" >root/etc/apt/sources.list
# A drill may set the clock back.
echo "deb [trusted=yes check-date=no] file:$offers ./" >root/etc/apt/sources.list.d/offers.list

can_install() { from_mirror install --simulate "$@"; }

if [ $# -gt 0 ]; then
    open_mirror
    if can_install "$@"; then
        download --reinstall "$@"
    else
        # Packages for different machines may conflict, and a play may take one from another repository.
        for package; do
            if can_install "$package"; then
                download --reinstall "$package"
            else
                say "$package is not offered, since Debian $suite cannot install it: $(grep -m1 '^E:' disk/log)"
            fi
        done
    fi
fi

chroot root bash -euo pipefail -s "$offers" "$work" "$suite" >disk/log 2>&1 <<'END' || fail
cd "$1"
shopt -s nullglob
# The lab of each commit installs these packages again, and unpacking xz is slow. So they are stored with zstd, with the
# same files and scripts. A package that this dpkg cannot pack again stays as it is.
repack() { dpkg-deb --raw-extract "$1" "$1.files" && dpkg-deb --nocheck -Zzstd -z1 --build "$1.files" "$1.new" && mv "$1.new" "$1"; }
export -f repack
find "$2/cache/archives" -name '*.deb' -print0 | xargs -0 -r -n 1 -P "$(nproc)" bash -c 'repack "$0" || true; rm -rf "$0.files"'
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
