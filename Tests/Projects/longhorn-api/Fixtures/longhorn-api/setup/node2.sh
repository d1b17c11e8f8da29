#!/bin/bash
# Replicas on two disks, and things to kill: a unit, a container of Docker, and two of containerd with a kubelet's labels.
set -euo pipefail

systemctl disable --now etcd
bash /opt/lab/replica.sh /mnt/ssd/longhorn/replicas/pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4-3ab87d50
bash /opt/lab/replica.sh /mnt/hdd/longhorn/replicas/pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4-92c6f1de
bash /opt/lab/replica.sh /mnt/ssd/longhorn/replicas/cache-f5073c4e
bash /opt/lab/instances.sh pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4-r-{17be94d2,a6f3207b} cache-r-2b8e0f17

install -D /bin/busybox /srv/root/busybox
echo '{"exec-opts": ["native.cgroupdriver=cgroupfs"], "bridge": "none", "iptables": false, "ip-forward": false}' >/etc/docker/daemon.json
systemctl reset-failed
systemctl restart docker
tar -c -C /srv/root . | docker import - busybox
docker run --detach --name=shop-db-1 --label=com.docker.compose.service=db --restart=always --stop-timeout=0 --network=none \
    busybox /busybox sleep 1d

cat >/etc/systemd/system/worker.service <<'END'
[Service]
ExecStart=/bin/sh -c 'sleep 1d & sleep 1d'

[Install]
WantedBy=multi-user.target
END
cat >/etc/systemd/system/pod@.service <<'END'
[Unit]
After=containerd.service

[Service]
Environment=CONTAINERD_NAMESPACE=k8s.io
ExecStartPre=-/usr/bin/ctr containers delete %i
ExecStart=/usr/bin/ctr run --rm --cpu-shares=0 --rootfs --label=io.kubernetes.container.name=app \
    --label=io.kubernetes.pod.namespace=shop --label=io.kubernetes.pod.name=%i /srv/root %i /busybox sleep 1d
ExecStop=-/usr/bin/ctr tasks delete --force %i

[Install]
WantedBy=multi-user.target
END
systemctl enable --now worker pod@web-0 pod@jobs-0
