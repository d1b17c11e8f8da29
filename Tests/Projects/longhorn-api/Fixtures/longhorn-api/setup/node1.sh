#!/bin/bash
# The API server on Debian's etcd, the stand-in for Longhorn's manager, and a replica of each volume.
set -euo pipefail

systemctl mask --now docker.socket docker containerd
cat >/etc/systemd/system/kube-apiserver.service <<'END'
[Unit]
After=etcd.service

[Service]
WorkingDirectory=/opt/lab
ExecStart=/usr/local/bin/kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address=10.77.0.1 \
    --service-cluster-ip-range=10.43.0.0/16 \
    --tls-cert-file=server.crt --tls-private-key-file=server.key --token-auth-file=tokens.csv --authorization-mode=RBAC \
    --service-account-issuer=https://node1 --service-account-key-file=server.key --service-account-signing-key-file=server.key
TimeoutStopSec=2

[Install]
WantedBy=multi-user.target
END
cat >/etc/systemd/system/manager.service <<'END'
[Unit]
StartLimitIntervalSec=0

[Service]
WorkingDirectory=/opt/lab
ExecStart=/usr/bin/python3 manager.py
Restart=always
RestartSec=1

[Install]
WantedBy=multi-user.target
END
systemctl enable --now etcd manager kube-apiserver

bash /opt/lab/replica.sh /var/lib/longhorn/replicas/pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4-e41f09c7
bash /opt/lab/replica.sh /var/lib/longhorn/replicas/cache-6d20b9a1
bash /opt/lab/instances.sh pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4-{e-0,r-c80a51f3} cache-{e-0,r-59c4d7e6}
