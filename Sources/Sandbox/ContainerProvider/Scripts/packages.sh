#!/bin/bash
# packages.sh CUSTOMIZE PACKAGE...: installs packages in ./root, and then runs the text of customize.sh there.
# `machine.py with-root` runs it, after mirror.sh.
set -euo pipefail

customize=$1
shift
open_mirror
download --no-install-recommends "$@"
close_mirror

# No service may start here.
printf '#!/bin/sh\nexit 101\n' >root/usr/sbin/policy-rc.d
chmod +x root/usr/sbin/policy-rc.d
DEBIAN_FRONTEND=noninteractive from_mirror install --no-install-recommends -o Dpkg::Use-Pty=no \
    -o 'Dpkg::Options::=--path-exclude=/usr/share/doc/*' "$@" || fail
rm -r root/usr/sbin/policy-rc.d root/var/tmp/mirror
chroot root sh -euc "$customize"
