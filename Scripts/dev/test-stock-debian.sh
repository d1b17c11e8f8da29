#!/bin/bash
# test-stock-debian.sh PACKAGE: drills `cluster` on a host like the VM of a Mac: Debian 12 with its own kernel, systemd,
# cgroup controllers and AppArmor, as an ordinary user in a login session. It needs root, and takes about 90 minutes.
#
# That host is an emulated VM without a network. Its clock runs slowly, which lengthens each timeout in it, also those of
# systemd and Kubernetes. If it is ended, the same command continues, unless the package has changed.
set -euo pipefail

say() { printf 'stock-debian: %s\n' "$*"; }
die() { printf 'stock-debian: error: %s\n' "$*" >&2; exit 2; }

[ $# = 1 ] || die "usage: test-stock-debian.sh PACKAGE"
[ "$(id -u)" = 0 ] || exec sudo --preserve-env=http_proxy,https_proxy,no_proxy "$0" "$@"
[ "$(uname -m)" = x86_64 ] || die "only the clock of an x86-64 guest can be slowed down"
package=$(realpath "$1")
cd "$(dirname "$0")/../.."

folder=/var/cache/recovery-drills-stock-debian
root=$folder/root
# The cache has the same path in the VM, since the keys of some entries have it.
cache=$folder/cache
# How many of the host's seconds make one in the VM.
slowdown=6
# The first user of a Mac.
uid=501
qemu=''
trap switch_off EXIT

# once STEP: runs that function, unless an earlier run has completed it.
once() {
    [ -e "$folder/$1.done" ] && return
    say "${1//_/ }"
    "$1"
    touch "$folder/$1.done"
}

# inside COMMAND: runs it in a new login session.
inside() {
    nsenter --target "$qemu" --net ssh -F /dev/null -i "$folder/key" -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null \
        -o LogLevel=error -o BatchMode=yes -o ServerAliveInterval=60 operator@127.0.0.1 "set -euo pipefail; export DRILL_CACHE=$cache; $1"
}

download_what_the_lab_needs() {
    dpkg-deb --extract "$package" "$folder/outside"
    (cd "$folder" && DRILL_CACHE=$cache outside/usr/bin/drillctl checkpoint --profile cluster)
}

make_the_root() {
    local packages
    rm -rf --one-file-system "$root"
    packages=$(sed -n '/^packages=(/,/^)/{/[#()]/d;p}' Sources/Mac/guest/provision.sh | xargs | tr ' ' ,)
    unshare --mount mmdebstrap --quiet --mode=root --variant=important --dpkgopt=force-unsafe-io \
        --include="linux-image-amd64,apparmor,dbus,openssh-server,sudo,uidmap,$packages" \
        --customize-hook="upload $package /drills.deb" \
        --customize-hook='chroot "$1" apt-get install -qq --no-install-recommends /drills.deb >/dev/null' \
        --customize-hook='chroot "$1" bash /usr/share/recovery-drills/Scripts/setup.sh --installed --no-lab' \
        bookworm "$root"
}

make_the_disk() {
    [ -e "$folder/key" ] || ssh-keygen -q -t ed25519 -N '' -f "$folder/key"
    chroot "$root" id operator &>/dev/null ||
        chroot "$root" useradd --uid $uid --no-user-group --create-home --shell /bin/bash operator
    install -D --owner=$uid "$folder/key.pub" "$root/home/operator/.ssh/authorized_keys"
    echo 'operator ALL=(ALL) NOPASSWD: ALL' >"$root/etc/sudoers.d/operator"
    echo vm >"$root/etc/hostname"
    # The set-up of the VM checks that this name is known. Swift is not needed.
    printf '127.0.0.1 localhost deb.debian.org\n' >"$root/etc/hosts"
    mkdir -p "$root/opt/swift-$(sed -n 's/^swift=//p' Sources/Mac/guest/provision.sh)"
    cp Sources/Mac/guest/provision.sh "$root/"
    printf '[Match]\nType=ether\nName=en*\n[Network]\nAddress=10.0.2.15/24\n' >"$root/etc/systemd/network/10-vm.network"
    chroot "$root" systemctl --quiet enable systemd-networkd

    # The VM gets the downloads and the blank image, and builds the lab itself. The image's files keep their owners.
    install -d --mode=700 "$root$cache"
    cp --archive "$cache"/{tools,debs,image,packages,user,server,offers,programs} "$root$cache"
    find "$root$cache" -name root.tree -prune -o -exec chown --no-dereference $uid {} +
    echo "operator:$(stat --format=%u "$cache"/image/*/root.tree):65536" | tee "$root/etc/subuid" >"$root/etc/subgid"
    cp --dereference "$root/vmlinuz" "$root/initrd.img" "$folder"
    mkfs.ext4 -Fq -d "$root" "$folder/disk" 30G
}

boot() {
    local khz
    khz=$(awk '/^cpu MHz/ { printf "%d", $4 * 1000; exit }' /proc/cpuinfo)
    # The kernel is told that its processor's counter runs faster than it does.
    unshare --net sh -c 'ip link set lo up && exec "$@"' - \
        qemu-system-x86_64 -nodefaults -display none -no-reboot -accel tcg,thread=multi,tb-size=1024 -cpu Westmere -smp 2 -m 8G \
        -kernel "$folder/vmlinuz" -initrd "$folder/initrd.img" -serial "file:$folder/console.log" \
        -append "root=/dev/vda rw console=ttyS0 mitigations=off clocksource=tsc tsc=reliable tsc_early_khz=$((khz * slowdown))" \
        -drive "file=$folder/disk,format=raw,if=virtio,discard=unmap" \
        -nic "user,model=virtio-net-pci,restrict=on,hostfwd=tcp:127.0.0.1:22-:22" &
    qemu=$!
    for _ in {1..120}; do
        inside true 2>/dev/null </dev/null && return
        kill -0 "$qemu" || break
        sleep 5
    done
    die "the VM does not accept a login; see $folder/console.log"
}

switch_off() {
    [ -n "$qemu" ] || return 0
    inside sync </dev/null || true
    kill "$qemu" && wait "$qemu" || true
    qemu=''
}

set_the_VM_up() {
    inside 'sudo bash /provision.sh 127.0.0.1 && drillctl setup --profile cluster'
    inside 'grep -qx Y /sys/module/apparmor/parameters/enabled' || die "AppArmor is off"
    inside 'drillctl doctor --profile cluster | tee /dev/stderr | grep "^ok *cgroup controllers"'
}

build_the_lab() { inside 'drillctl checkpoint --profile cluster'; }

drill_one_case() { inside "drillctl run --profile cluster VaultSeal --case 'sealed by an operator'"; }

# The kernel must end both programs for a cgroup's limit, and not for the VM's own lack of memory.
exceed_memory_limits() {
    inside 'bash -s' <<'END'
set -euxo pipefail
drillctl up --profile cluster
trap 'drillctl down --all' EXIT
kills() { sudo dmesg | grep -c "constraint=CONSTRAINT_MEMCG.*task=$1" || true; }
in_pods=$(kills python3) on_machines=$(kills tail)
drillctl shell -- kubectl run greedy --image=lab.test/python:1 --restart=Never --override-type=strategic \
    --overrides='{"spec": {"nodeName": "pi3", "containers": [{"name": "greedy", "resources": {"limits": {"memory": "32Mi"}}}]}}' \
    -- python3 -c 'b"x" * 100_000_000' </dev/null
drillctl shell -- kubectl wait pod/greedy --for='jsonpath={.status.phase}=Failed' --timeout=1m </dev/null
[ "$(kills python3)" -gt "$in_pods" ]
drillctl ssh pi2 'head --bytes=3G /dev/zero | choom --adjust 1000 tail >/dev/null' </dev/null && exit 1
[ "$(kills tail)" -gt "$on_machines" ]
END
}

kill_a_run() {
    inside 'bash -s' <<'END'
set -euo pipefail
cgroups() { find /sys/fs/cgroup/user.slice -type d -path '*/recovery-drills-*' 2>/dev/null || true; }
drillctl run --profile cluster VaultSeal </dev/null &
until [[ $(cgroups) == */kubelet.service* ]]; do kill -0 $! && sleep 1 || exit; done
kill -KILL $!
for _ in {1..10}; do [ -z "$(cgroups)" ] && exit || sleep 1; done
echo "the killed run has left these cgroups: $(cgroups)"
exit 1
END
}

# Only the files' contents count, since their times are new whenever the package is made.
contents=$(dpkg-deb --fsys-tarfile "$package" | tar --extract --to-stdout | sha256sum)
[ "$(cat "$folder/package" 2>/dev/null)" = "$contents" ] || rm -rf --one-file-system "$folder"
install -d --mode=700 "$folder"
echo "$contents" >"$folder/package"
once download_what_the_lab_needs
once make_the_root
once make_the_disk
say "boot the VM"
boot
once set_the_VM_up
once build_the_lab
once drill_one_case
once exceed_memory_limits
once kill_a_run
switch_off
rm -rf --one-file-system "$folder"
say "passed"
