#!/bin/bash
# install.sh NODE...: copies the base's files to the nodes, and enables its units. Only Vault starts now; the others start at the
# next boot. PostgreSQL is on the second node, if there is one.
set -euo pipefail
cd "$(dirname "$0")"

for node; do
    tar --create --owner=0 --group=0 --mode=go=rX --transform='s,^gitops/,opt/&,' \
        --directory=files . --directory=/base gitops/{__init__,coredns,kube,provisioner,volumes}.py |
        ssh "$node" 'sudo tar --extract --directory=/ --no-overwrite-dir && sudo systemctl enable provisioner'
done

ssh "${2:-$1}" sudo bash -eu <<'END'
# Debian's pgbouncer has made this user. Sources/Python/gitops/postgres.py has the password too.
install -d -m 700 -o postgres -g postgres /var/lib/postgresql/data
runuser -u postgres -- sh -c 'cd / && echo stand-in | /opt/postgresql/bin/initdb --pgdata=/var/lib/postgresql/data \
    --pwfile=/dev/stdin --auth-local=peer --auth-host=scram-sha-256 --encoding=UTF8 --locale=C.UTF-8 --no-sync'
echo 'host all all all scram-sha-256' >>/var/lib/postgresql/data/pg_hba.conf
systemctl enable postgres
END

ssh pi1 sudo install --mode=600 /dev/stdin /etc/gitops/kubeconfig </safe/kubeconfig
ssh pi1 sudo bash -eu <<'END'
useradd --create-home --home-dir /srv/git --password '*' git
install -d /srv/git/.ssh /etc/coredns /etc/gitops/coredns-custom
ln -s /etc/gitops/coredns-custom /etc/coredns/custom
sed 's/^/restrict,command="serve-git" /' ~pi/.ssh/authorized_keys >/srv/git/.ssh/authorized_keys
systemctl enable argocd-{redis,cmp-server,repo-server,application-controller,applicationset-controller} coredns git-http traefik \
    secrets-operator
systemctl enable --now vault
END
