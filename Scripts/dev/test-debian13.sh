#!/bin/bash
# test-debian13.sh PACKAGE TARBALL: makes a Debian 13 root, starts the tarball's program there, installs the package, and
# follows Examples/TUTORIAL.md with Debian 13 machines. It needs root, and shares the host's kernel and network.
set -euo pipefail

say() { printf 'debian13: %s\n' "$*"; }
die() { printf 'debian13: error: %s\n' "$*" >&2; exit 2; }

# enter ROOT: makes ROOT the root folder. After a mere chroot, the kernel would refuse user namespaces.
enter() {
    mount --bind "$1" "$1"
    cd "$1"
    mount --types proc proc proc
    mount --rbind /sys sys
    mount --rbind /dev dev
    pivot_root . mnt
    exec /bin/bash -ec 'umount --lazy /mnt; exec /bin/bash /test/Scripts/dev/test-debian13.sh --inside'
}

inside() {
    say "the tarball on Debian $(</etc/debian_version)"
    tar --extract --file /test/drills.tar.gz --directory /opt
    /opt/bin/drillctl --version
    say "the package"
    # Packages must not start their services on the host's network.
    printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d
    chmod +x /usr/sbin/policy-rc.d
    apt-get update -qq
    apt-get install -qq --no-install-recommends /test/drills.deb >/dev/null
    drillctl setup
    update-ca-certificates >/dev/null
    drillctl doctor --profile cluster
    say "the tutorial"
    /test/Scripts/dev/test-tutorial.py /usr --debian trixie
    releases=$(sed -n 's/^VERSION_CODENAME=//p' ~/.cache/recovery-drills/image/*/root.tree/usr/lib/os-release | sort -u)
    [ "$releases" = trixie ] || die "the machines were not Debian 13, but: $releases"
    drillctl doctor --profile cluster | grep 'one was booted'
    say "passed"
}

case ${1-} in
    --enter) enter "$2" ;;
    --inside) inside; exit ;;
esac

[ $# = 2 ] || die "usage: test-debian13.sh PACKAGE TARBALL"
[ "$(id -u)" = 0 ] || exec sudo --preserve-env=http_proxy,https_proxy,no_proxy "$0" "$@"
scratch=$(mktemp -d /var/tmp/debian13.XXXXXX)
trap 'rm -rf --one-file-system "$scratch"' EXIT
root=$scratch/root

say "making a Debian 13 root"
# libcurl is all that the tarball needs of a host.
unshare --mount mmdebstrap --quiet --mode=root --variant=apt --include=curl,mount --dpkgopt=force-unsafe-io trixie "$root"
install -D --mode=644 "$1" "$root/test/drills.deb"
install -D --mode=644 "$2" "$root/test/drills.tar.gz"
# Downloads pass the same proxy as the host's, so authorities that its administrator has added are trusted there too.
cp --recursive --dereference --parents /usr/local/share/ca-certificates "$root"
cd "$(dirname "$0")/../.."
cp --parents Scripts/dev/test-debian13.sh Scripts/dev/test-tutorial.py Examples/TUTORIAL.md "$root/test"
mapfile -t proxies < <(env | grep -E '^(https?|no)_proxy=')
env --ignore-environment HOME=/root PATH=/usr/sbin:/usr/bin LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive "${proxies[@]}" \
    unshare --mount --pid --fork --kill-child Scripts/dev/test-debian13.sh --enter "$root"
