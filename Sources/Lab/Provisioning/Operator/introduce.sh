#!/bin/sh
# introduce.sh USER... <KEY: lets these users log in with the operator's key, and prints the machine's host key.
key=$(cat)
for user; do
    if ! id "$user" >/dev/null 2>&1; then
        getent group "$user" >/dev/null || groupadd "$user"
        useradd --create-home --shell /bin/bash --password '*' --gid "$user" "$user"
        printf '%s\n' "Defaults:$user !use_pty, !syslog, !pam_session, !pam_acct_mgmt, !fqdn" \
            "$user ALL=(ALL) NOPASSWD: ALL" | install -m 0440 /dev/stdin "/etc/sudoers.d/operator-$user"
    fi
    home=$(getent passwd "$user" | cut -d: -f6) group=$(id -g "$user")
    install -d -m 0700 -o "$user" -g "$group" "$home/.ssh"
    echo "$key" | install -m 0600 -o "$user" -g "$group" /dev/stdin "$home/.ssh/authorized_keys"
    if [ "$user" = root ]; then
        echo PermitRootLogin prohibit-password >/etc/ssh/sshd_config.d/00-root.conf
        systemctl try-restart ssh
    fi
done
systemctl start ssh
cut -d' ' -f1,2 /etc/ssh/ssh_host_ed25519_key.pub
