#!/bin/bash
# image.sh TREE SUITE [PACKAGE...]: makes TREE, the files of a blank machine, owned by a machine's ids.
# Debian's packages come from the mirrors that this host's apt uses. It must be started as machine.py is.
set -euo pipefail
umask 022

say() { printf 'image: %s\n' "$*" >&2; }

tree=$1 suite=$2
shift 2
here=$(dirname "$0")
work=$tree.work
packages=(systemd systemd-sysv openssh-server sudo python3 iproute2 procps ca-certificates "$@")
command -v mmdebstrap >/dev/null || { say "mmdebstrap is not installed: apt-get install mmdebstrap"; exit 1; }
mkdir "$work"

# Backports stay out: Debian removes them long before their release, and a dead source fails every `apt-get update`.
known=$(apt-get indextargets --format '$(REPO_URI) $(CODENAME) $(COMPONENT)' 'Created-By: Packages' 'Origin: Debian' |
    grep -E '^\S+ [a-z]+(-updates|-security)? ' || true)

# These sources stay in the image. A cloud image names its mirrors in a file of the host, which a machine does not have.
while read -r address release component; do
    if [[ $address == mirror+file:* ]]; then
        list=${address#*:} list=${list%/}
        address=$(grep -m1 -oE '^https?://\S+' "$list") || {
            say "$list names no mirror that a machine can reach: add a line such as https://deb.debian.org/debian"
            exit 1
        }
    fi
    # The host may be of another release, and a private mirror may have only that one.
    wanted=$suite${release#"${release%%-*}"}
    if [ "$wanted" = "$release" ] || curl -fsL --max-time 30 -o /dev/null "${address%/}/dists/$wanted/Release"; then
        echo "deb $address $wanted $component"
    fi
done < <(grep " $suite" <<<"$known" || grep . <<<"$known") | sort -u >"$work/sources.list"
sources=("$work/sources.list")
grep -q " $suite main" "$work/sources.list" || { say "no mirror of this host has Debian $suite; using deb.debian.org"; sources=(); }

say "Debian $suite, ${#packages[@]} packages and what they need"
# Documentation and translations are a third of the files. The tree is flushed once, when the cache takes it.
# The hook is shell text, so values reach it as variables.
HERE=$here TMPDIR=$work mmdebstrap --mode=root --variant=apt --include="${packages[*]}" \
    --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/doc/*' \
    --dpkgopt='path-exclude=/usr/share/locale/*' --dpkgopt='path-exclude=/usr/share/info/*' \
    --dpkgopt=force-unsafe-io --aptopt='Acquire::Languages "none"' \
    --customize-hook='chroot "$1" sh -eu <"$HERE/customize.sh"' \
    "$suite" "$work/root" "${sources[@]}" >"$work/log" 2>&1 || {
    grep -E '^(E:|dpkg: error|useradd:)' "$work/log" >&2 || tail -n 5 "$work/log" >&2
    exit 1
}

tar=(tar --numeric-owner --xattrs --xattrs-include='*')
"${tar[@]}" --directory "$work/root" --create --exclude='./dev/*' . |
    /usr/bin/python3 -IS "$here/machine.py" as-root "$tree" "${tar[@]}" --extract --same-owner --same-permissions
rm -rf --one-file-system "$work"
