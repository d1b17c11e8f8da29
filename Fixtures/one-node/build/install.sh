#!/bin/bash
# Copies the base's files to the node, and enables its units. Only Vault starts now; the others start at the next boot.
set -euo pipefail
cd "$(dirname "$0")"

tar --create --owner=0 --group=0 --mode=go=rX --transform='s,^gitops/,opt/&,' \
    --directory=files . --directory=/base gitops/{__init__,kube,provisioner}.py |
    ssh pi1 sudo tar --extract --directory=/ --no-overwrite-dir
ssh pi1 sudo install --mode=600 /dev/stdin /etc/gitops/kubeconfig </safe/kubeconfig
ssh pi1 sudo bash -eu <<'END'
useradd --create-home --home-dir /srv/git --password '*' git
install -d /srv/git/.ssh
sed 's/^/restrict,command="serve-git" /' ~pi/.ssh/authorized_keys >/srv/git/.ssh/authorized_keys
# Debian's pgbouncer has made this user. Sources/Python/gitops/postgres.py has the password too.
install -d -m 700 -o postgres -g postgres /var/lib/postgresql/data
runuser -u postgres -- sh -c 'cd / && echo stand-in | /opt/postgresql/bin/initdb --pgdata=/var/lib/postgresql/data \
    --pwfile=/dev/stdin --auth-local=peer --auth-host=scram-sha-256 --encoding=UTF8 --locale=C.UTF-8 --no-sync'
echo 'host all all all scram-sha-256' >>/var/lib/postgresql/data/pg_hba.conf
systemctl enable postgres argocd-{redis,cmp-server,repo-server,application-controller,applicationset-controller} coredns git-http provisioner traefik
systemctl enable --now vault
END
