#!/bin/bash
# Writes the layers of the test's images into the current folder, from Debian's programs.
set -euo pipefail

events=$(apt-cache depends pgbouncer | grep -Eo 'lib(event|c-?ares)\S*')
# shellcheck disable=SC2086 # several names
apt-get download -qq -o APT::Sandbox::User=root busybox-static pgbouncer sqlite3 libsqlite3-0 $events
for file in *.deb; do dpkg-deb --extract "$file" packages; done

mkdir -p busybox/bin database/{bin,etc} large
mkdir -m 1777 busybox/tmp
cp "$(find packages -path '*bin/busybox')" busybox/bin
for name in $(busybox/bin/busybox --list | grep -vx busybox); do ln -s busybox "busybox/bin/$name"; done

clients=(/usr/lib/postgresql/*/bin/psql)
cp packages/usr/{sbin/pgbouncer,bin/sqlite3} "${clients[0]}" /usr/bin/curl database/bin
libraries=lib/$(uname -m)-linux-gnu
LD_LIBRARY_PATH=$PWD/packages/usr/$libraries ldd database/bin/* | grep -Eo '/\S+ \(0x' | cut -d' ' -f1 | sort -u |
    while read -r file; do install -D "$file" "database${file#"$PWD/packages"}"; done
printf 'root:x:0:0::/:/bin/sh\npgbouncer:x:70:70::/:/bin/sh\n' >database/etc/passwd

for name in busybox database; do tar -cf "$name.tar" --mode=a+rX -C "$name" .; done
echo 'only its owner' >large/private
tar -cf large.tar --owner=100000 --group=100000 --mode=600 -C large private
