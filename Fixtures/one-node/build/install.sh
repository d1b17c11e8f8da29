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
systemctl enable argocd-{redis,cmp-server,repo-server,application-controller,applicationset-controller} coredns git-http provisioner traefik
systemctl enable --now vault
END
