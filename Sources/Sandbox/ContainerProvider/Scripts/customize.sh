#!/bin/sh
# Runs inside an image after packages were installed. It removes what must differ from machine to machine, and what
# cannot work in a sandbox. docs/reference/machines.md lists each difference from an ordinary server.

rm -f /etc/ssh/ssh_host_* /etc/hostname /etc/resolv.conf /etc/update-motd.d/* /var/lib/dbus/machine-id
: >/etc/resolv.conf
: >/etc/motd
: >/etc/machine-id
echo LANG=C.UTF-8 >/etc/default/locale
ln -sf /usr/share/zoneinfo/Etc/UTC /etc/localtime

cat >/etc/systemd/system/ssh-host-key.service <<'END'
[Unit]
Description=Make this machine's own SSH host keys
DefaultDependencies=no
After=local-fs.target
Before=sysinit.target ssh.service
ConditionFileNotEmpty=!/etc/ssh/ssh_host_ed25519_key.pub

[Service]
Type=oneshot
ExecStartPre=/bin/rm -f /etc/ssh/ssh_host_ed25519_key
ExecStart=/usr/bin/ssh-keygen -A

[Install]
WantedBy=sysinit.target
END

mkdir -p /etc/systemd/journald.conf.d /etc/systemd/system.conf.d /etc/systemd/system-generators
# The kernel's log is the host's, and so is the memory by which journald would choose its limit.
printf '%s\n' '[Journal]' RuntimeMaxUse=32M ReadKMsg=no >/etc/systemd/journald.conf.d/machine.conf
# Without this folder the journal stays in memory, and out of every checkpoint.
rm -rf /var/log/journal
# A shutdown waits this long for a process that ignores SIGTERM.
printf '%s\n' '[Manager]' DefaultTimeoutStopSec=10s >/etc/systemd/system.conf.d/machine.conf
# Plays copy schemas and examples from the documentation of the packages that they install.
sed -i '\|^path-exclude=/usr/share/doc/|d' /etc/dpkg/dpkg.cfg.d/*

systemctl --quiet enable ssh-host-key.service ssh.service
systemctl --quiet set-default multi-user.target
# These would wake up in the middle of a drill. They are not masked, because plays enable them.
for timer in apt-daily apt-daily-upgrade dpkg-db-backup e2scrub_all fstrim man-db logrotate systemd-tmpfiles-clean; do
    rm -f "/etc/systemd/system/timers.target.wants/$timer.timer"
    mkdir -p "/usr/lib/systemd/system/$timer.timer.d"
    printf '%s\n' '[Timer]' OnCalendar= OnActiveSec=10y Persistent=no >"/usr/lib/systemd/system/$timer.timer.d/00-sandbox.conf"
done
# These need a console, a disk or a kernel of their own.
for unit in getty.target getty@.service serial-getty@.service console-getty.service e2scrub_reap.service \
    modprobe@.service systemd-journald-audit.socket systemd-binfmt.service proc-sys-fs-binfmt_misc.automount \
    sys-kernel-debug.mount sys-kernel-tracing.mount sys-kernel-config.mount; do
    ln -sf /dev/null "/etc/systemd/system/$unit"
done
# The last one would make sshd listen on a socket to the host.
for generator in getty gpt-auto ssh; do
    ln -sf /dev/null "/etc/systemd/system-generators/systemd-$generator-generator"
done
# Without these, systemd would rebuild its caches at the first boot.
touch /etc/.updated /var/.updated
