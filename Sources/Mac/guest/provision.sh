#!/bin/bash
# provision.sh DNS_SERVER: as root, by sudo, makes a new Debian 12 VM a host on which `make` works. Scripts/setup.sh
# installs the rest, as on any host. It runs again whenever this file changes.
set -euo pipefail

say() { printf 'vm: %s\n' "$*" >&2; }
die() { say "error: $*"; exit 1; }

dns=${1:?usage: provision.sh DNS_SERVER}
user=${SUDO_USER:?is not set: run this by sudo}
swift=6.3.1
# "Swift 6.x Release Signing Key"
swift_signer=52BB7E3DE28A71BE22EC05FFEF80A866B47A981F

grep -qx VERSION_CODENAME=bookworm /etc/os-release || die "this VM is not Debian 12: delete it, and the next command creates a new one"
# Its first boot may still be installing packages. It ends with a status other than 0 after mere warnings.
cloud-init status --wait >/dev/null || true

say "setting the VM's DNS server to $dns"
# systemd-resolved would also ask the server that DHCP names, which is the Mac's resolver.
systemctl mask --now --quiet systemd-resolved.service
rm -f /etc/resolv.conf
echo "nameserver $dns" >/etc/resolv.conf
grep -qwF "$(hostname)" /etc/hosts || echo "127.0.1.1 $(hostname)" >>/etc/hosts
getent hosts deb.debian.org >/dev/null ||
    die "the DNS server $dns does not answer: set DRILL_VM_DNS to one that this network allows"

packages=(
    git make curl ca-certificates gpg python3-yaml systemd-timesyncd
    # for a systemd of the user's own, which gives container machines their cgroup
    libpam-systemd dbus-user-session
    # what the Swift toolchain needs
    binutils gcc libc6-dev libstdc++-12-dev libcurl4-openssl-dev libedit-dev libicu-dev libncurses-dev libpython3-dev
    libsqlite3-dev libxml2-dev pkg-config tzdata uuid-dev
)
say "installing these Debian packages: ${packages[*]}"
apt=(apt-get -qq -o DPkg::Lock::Timeout=600 -o Acquire::Retries=3)
# The cloud image lists Debian's backports, which are taken off the mirrors years before the release itself.
"${apt[@]}" update || say "a source of packages does not answer; going on with the others"
DEBIAN_FRONTEND=noninteractive "${apt[@]}" install --yes --no-install-recommends "${packages[@]}" >/dev/null </dev/null ||
    die "apt could not install them: check the VM's network, and run the command again"

# A lab that is left up must outlive the connection that started it.
loginctl enable-linger "$user"
# The user's systemd began before dbus-user-session was installed, so it has no bus on which to be asked for a cgroup.
uid=$(id -u "$user")
systemctl start "user@$uid.service"
runuser --user "$user" -- env "XDG_RUNTIME_DIR=/run/user/$uid" \
    sh -c 'systemctl --user daemon-reload && systemctl --user start dbus.socket'
# By owner, since a new group would reach only later logins, and Lima keeps one open.
echo "KERNEL==\"kvm\", OWNER=\"$user\"" >/etc/udev/rules.d/70-recovery-drills-kvm.rules
[ ! -e /dev/kvm ] || chown "$user" /dev/kvm
# k3s needs this module, and a container machine cannot load it.
echo br_netfilter >/etc/modules-load.d/recovery-drills.conf
modprobe br_netfilter || say "br_netfilter cannot be loaded, so k3s will not run on container machines"

# On an M4, this kernel may announce SVE2 without SVE. OpenSSL then dies of an illegal instruction, and so does Ansible from pip.
if grep -qw sve2 /proc/cpuinfo && ! grep -qw sve /proc/cpuinfo; then
    say "switching off SVE2, which this processor does not have; that takes effect when the VM is started again"
    mkdir -p /etc/default/grub.d
    echo 'GRUB_CMDLINE_LINUX="$GRUB_CMDLINE_LINUX arm64.nosve"' >/etc/default/grub.d/90-recovery-drills.cfg
    update-grub
    touch /run/recovery-drills-restart
fi

platform=debian12
[ "$(uname -m)" != aarch64 ] || platform=debian12-aarch64
if [ ! -d "/opt/swift-$swift" ]; then
    say "installing Swift $swift from swift.org, checked by its signature"
    bash "$(dirname "$0")/install-swift.sh" \
        "https://download.swift.org/swift-$swift-release/$platform/swift-$swift-RELEASE/swift-$swift-RELEASE-$platform.tar.gz" \
        https://www.swift.org/keys/all-keys.asc "$swift_signer" "/opt/swift-$swift"
fi
ln -sfn "swift-$swift" /opt/swift
echo 'PATH=$PATH:/opt/swift/usr/bin' >/etc/profile.d/swift.sh
