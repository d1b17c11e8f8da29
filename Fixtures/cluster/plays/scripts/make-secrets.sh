#!/bin/bash
# Makes the keys, certificates and passwords that /safe lacks, and prints a line for each. What exists is never replaced.
# /safe/machines/MACHINE/lab is what that machine gets as /etc/lab.
set -euo pipefail
umask 077
cd /safe
mkdir -p pki passwords machines/{pi1,pi2,pi3}/lab

# A checkpoint may be restored long after it was made.
days=3650

new_key() { openssl ecparam -name prime256v1 -genkey -noout -out "$1"; }

# authority NAME
authority() {
    [ ! -e "pki/$1.crt" ] || return 0
    new_key "pki/$1.key"
    openssl req -config /dev/null -x509 -key "pki/$1.key" -subj "/CN=$1" -days "$days" -out "pki/$1.crt" \
        -addext basicConstraints=critical,CA:TRUE -addext keyUsage=critical,keyCertSign
    echo "authority $1"
}

# certificate PATH AUTHORITY SUBJECT USAGE [NAMES]: makes PATH.crt and PATH.key.
certificate() {
    [ ! -e "$1.crt" ] || return 0
    new_key "$1.key"
    openssl req -config /dev/null -x509 -CA "pki/$2.crt" -CAkey "pki/$2.key" -key "$1.key" -subj "$3" -days "$days" -out "$1.crt" \
        -addext basicConstraints=critical,CA:FALSE -addext "extendedKeyUsage=$4" ${5:+-addext "subjectAltName=$5"}
    echo "certificate $1"
}

# kubeconfig PATH SUBJECT
kubeconfig() {
    [ ! -e "$1" ] || return 0
    local client
    client=$(mktemp -d)/client
    certificate "$client" kubernetes-ca "$2" clientAuth >/dev/null
    cat >"$1" <<EOF
apiVersion: v1
kind: Config
current-context: lab
contexts:
  - {name: lab, context: {cluster: lab, user: lab}}
clusters:
  - name: lab
    cluster:
      server: https://pi1.home:6443
      certificate-authority-data: $(base64 -w0 pki/kubernetes-ca.crt)
users:
  - name: lab
    user:
      client-certificate-data: $(base64 -w0 "$client.crt")
      client-key-data: $(base64 -w0 "$client.key")
EOF
    rm -r "${client%/*}"
    echo "kubeconfig $1"
}

# place PATH: writes standard input there, unless the file has that content already.
place() {
    local content
    content=$(cat)
    [ ! -e "$1" ] || [ "$(cat "$1")" != "$content" ] || return 0
    printf '%s\n' "$content" >"$1"
    echo "file $1"
}

for name in lab-ca kubernetes-ca etcd-ca; do authority "$name"; done
place ca.pem <pki/lab-ca.crt
certificate pki/ingress lab-ca /CN=ingress serverAuth 'DNS:*.lab.test'
kubeconfig kubeconfig /O=system:masters/CN=operator

for name in postgres gitea-database credentials-editor pgbouncer-auth ledger erp-token; do
    [ -e "passwords/$name" ] || openssl rand -hex 20 | place "passwords/$name"
done
echo "*:*:*:postgres:$(cat passwords/postgres)" | place pgpass

for machine in pi1 pi2 pi3; do
    to=machines/$machine/lab
    place "$to/lab-ca.crt" <pki/lab-ca.crt
    place "$to/kubernetes-ca.crt" <pki/kubernetes-ca.crt
    certificate "$to/kubelet" kubernetes-ca "/CN=$machine" serverAuth "DNS:$machine,IP:10.77.0.${machine#pi}"
    kubeconfig "$to/kubelet.yaml" "/O=system:nodes/CN=system:node:$machine"
    kubeconfig "$to/kube-proxy.yaml" /CN=system:kube-proxy
done

to=machines/pi1/lab
place "$to/etcd-ca.crt" <pki/etcd-ca.crt
certificate "$to/etcd" etcd-ca /CN=etcd serverAuth,clientAuth IP:127.0.0.1
certificate "$to/etcd-client" etcd-ca /CN=kube-apiserver clientAuth
certificate "$to/apiserver" kubernetes-ca /CN=kube-apiserver serverAuth \
    DNS:pi1,DNS:pi1.home,DNS:kubernetes.default.svc,IP:10.77.0.1,IP:10.43.0.1
certificate "$to/kubelet-client" kubernetes-ca /CN=kube-apiserver clientAuth
[ -e "$to/service-accounts.key" ] || new_key /dev/stdout | place "$to/service-accounts.key"
kubeconfig "$to/kube-controller-manager.yaml" /CN=system:kube-controller-manager
kubeconfig "$to/kube-scheduler.yaml" /CN=system:kube-scheduler
kubeconfig "$to/backup.yaml" /CN=backup

# The base one-node has neither PostgreSQL nor Gitea.
getent hosts pi2 >/dev/null || exit 0
to=machines/pi2/lab
certificate "$to/postgres" lab-ca /CN=postgres serverAuth DNS:pi2,DNS:pi2.home
certificate "$to/gitea" lab-ca /CN=gitea serverAuth "$(bash "$(dirname "$0")/gitea-names.sh" | sed 's/^/DNS:/' | paste -sd,)"
place "$to/postgres-password" <passwords/postgres
place "$to/gitea-database-password" <passwords/gitea-database
