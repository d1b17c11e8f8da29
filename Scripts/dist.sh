#!/bin/bash
# dist.sh BUILD: packs the programs of a build folder into a tarball and a Debian package, in dist/.
set -euo pipefail
umask 022

cd "$(dirname "$0")/.."
version=$("$1/drillctl" --version) architecture=$(dpkg --print-architecture)
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
mkdir -p dist

DESTDIR=$scratch/tar Scripts/install.sh "$1" /usr/local >/dev/null
tarball=dist/recovery-drills-$version-linux-$architecture.tar.gz
tar --create --gzip --owner=0 --group=0 --file "$tarball" --directory "$scratch/tar/usr/local" bin lib share

DESTDIR=$scratch/deb Scripts/install.sh "$1" /usr >/dev/null
# dpkg-shlibdeps names the packages of the libraries that the programs are linked with. It wants to be in a source tree.
mkdir "$scratch/debian" "$scratch/deb/DEBIAN" && touch "$scratch/debian/control"
libraries=$(cd "$scratch" && dpkg-shlibdeps -O --ignore-missing-info -ldeb/usr/lib/recovery-drills deb/usr/lib/recovery-drills/* 2>/dev/null)
[[ $libraries != *cmark* ]] || { echo "dist: error: only this release of Debian has all of: ${libraries#*=}" >&2; exit 1; }
cat >"$scratch/deb/DEBIAN/control" <<END
Package: recovery-drills
Version: $version
Architecture: $architecture
Maintainer: The recovery-drills project
Section: admin
Priority: optional
Installed-Size: $(du -sk "$scratch/deb/usr" | cut -f1)
Depends: ${libraries#*=}, git
Description: run a recovery runbook on a sandbox that cannot reach production
 drillctl restores a copy of a lab, injects a fault, follows the runbook's own
 text, and proves what was lost. "drillctl setup" installs what a lab needs.
END
dpkg-deb --root-owner-group -Zgzip --build "$scratch/deb" dist >/dev/null
ls dist/*"$version"*
