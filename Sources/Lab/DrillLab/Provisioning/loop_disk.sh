#!/bin/sh
# loop_disk.sh DEVICE MIB NUMBER: adds a disk of that name, which is there again after each boot.
device=$1 size=$2 loop=loop$3 name=${1#/dev/}
case $name in *[0-9]) part=${name}p ;; *) part=$name ;; esac
mkdir -p /var/lib/disks
truncate --size="${size}M" "/var/lib/disks/$name"
cat >"/etc/udev/rules.d/70-disk-$name.rules" <<END
KERNEL=="$loop", SYMLINK+="$name", ENV{SYSTEMD_READY}="1"
KERNEL=="${loop}p*", SYMLINK+="$part%n", ENV{SYSTEMD_READY}="1"
END
cat >"/etc/systemd/system/disk-$name.service" <<END
[Unit]
DefaultDependencies=no
After=systemd-udevd.service
Before=local-fs-pre.target
Wants=local-fs-pre.target
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/sbin/modprobe loop
ExecStart=/sbin/losetup --partscan /dev/$loop /var/lib/disks/$name
ExecStart=/bin/udevadm settle
[Install]
WantedBy=sysinit.target
END
udevadm control --reload
systemctl enable --now --quiet "disk-$name.service"
test -b "$device"
