#!/bin/sh
# Runs on a machine, and has its programs trust the certificate authority on standard input.
umask 022
own=/usr/local/share/ca-certificates/sandbox-buckets.crt all=/etc/ssl/certs/ca-certificates.crt
mkdir -p "${own%/*}" "${all%/*}" /etc/systemd/system.conf.d /etc/sudoers.d
# update-ca-certificates would take seconds. If a play runs it, it finds the first file.
tee "$own" >>"$all"

# aws-cli and boto3 bring their own list. AWS_CA_BUNDLE would do too, but some Go programs refuse to start with it.
variable=REQUESTS_CA_BUNDLE=$all
# For cron and SSH, for sudo and the sandbox's own commands (enter.py), and for units.
grep -qsx "$variable" /etc/environment || echo "$variable" >>/etc/environment
echo "$variable" >/etc/sandbox.env
echo 'Defaults env_file=/etc/sandbox.env' >/etc/sudoers.d/sandbox-buckets
chmod 440 /etc/sudoers.d/sandbox-buckets
printf '%s\n' '[Manager]' "DefaultEnvironment=$variable" >/etc/systemd/system.conf.d/sandbox-buckets.conf
systemctl set-environment "$variable"
