#!/bin/bash
# build.sh POSTGRESQL: writes the layers of the images into the current folder, with the clients of that installation.
set -euo pipefail

sources=$(dirname "$0")
apt-get download -qq -o APT::Sandbox::User=root busybox-static
dpkg-deb --extract busybox-static*.deb packages

mkdir -p tools/{bin,etc,lib} app
mkdir -m 1777 tools/tmp
# Busybox's `find` cannot delete.
programs=("$1"/bin/{psql,pg_dump,pg_restore} /bin/bash /usr/bin/find)
cp "${programs[@]}" "$(find packages -path '*bin/busybox')" tools/bin
ldd "${programs[@]}" | grep -Eo '/\S+ \(0x' | cut -d' ' -f1 | sort -u |
    while read -r file; do install -D "$file" "tools${file#"$1/bin/.."}"; done
for name in $(tools/bin/busybox --list); do [ -e "tools/bin/$name" ] || ln -s busybox "tools/bin/$name"; done
echo 'root:x:0:0::/:/bin/sh' >tools/etc/passwd
cp -r "$sources"/{entrypoint,install.sql,www} app

for name in tools app; do tar -cf "$name.tar" --owner=0 --group=0 --mode=a+rX -C "$name" .; done
