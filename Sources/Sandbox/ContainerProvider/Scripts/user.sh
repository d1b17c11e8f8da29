#!/bin/bash
# user.sh USER: gives ./root the user who logs in and has sudo. `machine.py with-root` runs it.
set -euo pipefail

chroot root id "$1" &>/dev/null || chroot root /usr/sbin/useradd --create-home --shell /bin/bash --password '*' "$1"
printf '%s\n' "Defaults:$1 !use_pty, !syslog, !pam_session, !pam_acct_mgmt, !fqdn" "$1 ALL=(ALL) NOPASSWD: ALL" \
    >root/etc/sudoers.d/operator
chmod 440 root/etc/sudoers.d/operator
