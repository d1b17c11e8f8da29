#!/bin/bash
# Writes the layers of the images into the current folder, from Debian's programs.
set -euo pipefail

sources=$(dirname "$0")
apt-get download -qq -o APT::Sandbox::User=root busybox-static sqlite3 libsqlite3-0 libsqlite3-dev
for file in *.deb; do dpkg-deb --extract "$file" packages; done
libraries=$PWD/packages/usr/lib/$(uname -m)-linux-gnu

mkdir -p links/data release programs/{bin,etc}
# The linker warns of SQLite's extensions, which the app does not load.
gcc -Os -s -static -I packages/usr/include -o links/links "$sources/links.c" "$libraries/libsqlite3.a" -lm 2>linker.log ||
    { cat linker.log >&2; exit 1; }
echo 1.2.4 >release/version

clients=(/usr/lib/postgresql/*/bin/psql)
cp packages/usr/bin/sqlite3 "${clients[0]}" programs/bin
LD_LIBRARY_PATH=$libraries ldd programs/bin/* | grep -Eo '/\S+ \(0x' | cut -d' ' -f1 | sort -u |
    while read -r file; do install -D "$file" "programs${file#"$PWD/packages"}"; done
cp "$(find packages -path '*bin/busybox')" programs/bin
for name in $(programs/bin/busybox --list | grep -vx busybox); do ln -s busybox "programs/bin/$name"; done
mkdir -m 1777 programs/tmp
echo 'root:x:0:0::/:/bin/sh' >programs/etc/passwd

for name in links release programs; do tar -cf "$name.tar" --owner=0 --group=0 --mode=a+rX -C "$name" .; done
