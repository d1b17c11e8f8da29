#!/bin/bash
# pack.sh ZEROS MEBIBYTES [HOSTS]: packs a container's files, in ./root, into the ext4 file system ./disk/disk.raw.
# ZEROS is the text of zeros.py. HOSTS is the text of /etc/hosts for a machine that has never booted.
# `machine.py with-root` runs it.
set -euo pipefail
zeros=$1
shift

# umount needs an absolute path, and a machine's root may not enter the folders above this one.
mount --no-canonicalize --rbind root /mnt
umount --lazy /mnt/proc /mnt/dev
[ $# = 1 ] || printf %s "$2" >/mnt/etc/hosts

truncate --size "$1M" disk/disk.raw
mke2fs -q -t ext4 -b 4096 -L root -m 1 -E lazy_itable_init=0,root_owner=0:0 -d /mnt disk/disk.raw >&2 || {
    echo "the machine's files ($(du -sm /mnt | cut -f1) MiB) could not be packed into a disk of $1 MiB" >&2
    exit 1
}
/usr/bin/python3 -IS -c "$zeros" /mnt disk/disk.raw
# The initrd needs /dev/console before the kernel fills /dev, and a user namespace does not allow mknod.
debugfs -w -f - disk/disk.raw >/dev/null 2>&1 <<<$'cd /dev\nmknod console c 5 1\nset_inode_field console mode 020600'
grep -q 'Type: character special' <<<"$(debugfs -R 'stat /dev/console' disk/disk.raw 2>/dev/null)" || {
    echo "debugfs could not make /dev/console" >&2
    exit 1
}
