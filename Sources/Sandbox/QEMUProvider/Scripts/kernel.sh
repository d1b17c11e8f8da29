#!/bin/bash
# kernel.sh ARCHITECTURE: adds to a container's files, in ./root, what they need to boot as a virtual machine: a kernel,
# an initrd, the guest agent and a network. It leaves `vmlinuz` and `initrd` in ./disk. `machine.py with-root` runs it.
set -euo pipefail

# The mirror is reached as the host reaches it. These mounts leave nothing in the files.
for file in /etc/resolv.conf /etc/hosts /etc/ssl/certs/ca-certificates.crt; do
    if [ -r "$file" ] && [ -f "root$file" ]; then mount --no-canonicalize --bind "$file" "root$file"; fi
done

# The initrd needs no udev: its modules are listed, and devtmpfs makes the node of the only disk.
mkdir -p root/etc/initramfs-tools/conf.d
printf '%s\n' MODULES=list KEYMAP=n COMPRESS=zstd FSTYPE=ext4 >root/etc/initramfs-tools/conf.d/machine
printf '%s\n' virtio_pci virtio_blk virtio_net virtio_console ext4 >root/etc/initramfs-tools/modules
echo 'path-exclude=/usr/share/initramfs-tools/*/udev' >root/etc/dpkg/dpkg.cfg.d/initrd

DEBIAN_FRONTEND=noninteractive chroot root sh -ec '
    apt-get update
    apt-get install --yes --no-install-recommends "linux-image-cloud-$0" initramfs-tools zstd udev e2fsprogs qemu-guest-agent
    apt-get clean
    rm -rf /var/lib/apt/lists/*' "$1" >disk/log 2>&1 || { tail -n 8 disk/log >&2; exit 1; }

# The initrd is decompressed here once, so that an emulated processor need not do it at every boot.
chroot root sh -ec 'cat /boot/vmlinuz-*' >disk/vmlinuz
chroot root sh -ec 'zstd -dcq /boot/initrd.img-*; rm /boot/vmlinuz-* /boot/initrd.img-*' >disk/initrd

cd root/etc/systemd
mkdir -p system/sysinit.target.wants system/systemd-udev-trigger.service.d
cat >system/machine-network.service <<'END'
[Unit]
Description=Give eth0 the address from the kernel's command line
DefaultDependencies=no
Before=sysinit.target network-pre.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/sbin/ip address replace ${MACHINE_ADDRESS}/24 dev eth0
ExecStart=/sbin/ip link set dev eth0 up
END
ln -s ../machine-network.service system/sysinit.target.wants/
# A hundred other devices would cost seconds of every emulated boot.
cat >system/systemd-udev-trigger.service.d/machine.conf <<'END'
[Service]
ExecStart=
ExecStart=udevadm trigger --type=devices --action=add --subsystem-match=net --subsystem-match=block --subsystem-match=virtio-ports
END
# Emulation makes everything about twenty times as slow.
printf '%s\n' '[Manager]' DefaultTimeoutStartSec=15min DefaultTimeoutStopSec=90s >system.conf.d/virtual-machine.conf
