#!/bin/bash
# server.sh GATEWAY RESOLVER: makes the files in ./root those of a stock server, whose packages they have
# already. `machine.py with-root` runs it.
set -euo pipefail

echo "nameserver $2" >root/etc/resolv.conf

# PAM refuses logins while /run/nologin exists, so a login right after a boot would fail at random.
ln -s /dev/null root/etc/tmpfiles.d/systemd-nologin.conf

# A kubelet in a user namespace needs this gate, and k3s sets it only for --rootless. The file is written at each start,
# because k3s's uninstall script removes its folder. `k3s-.service.d` applies to k3s-agent.service and the like.
for unit in k3s k3s-; do
    mkdir "root/usr/lib/systemd/system/$unit.service.d"
    cat >"root/usr/lib/systemd/system/$unit.service.d/sandbox.conf" <<'END'
[Service]
ExecStartPre=/bin/sh -ec 'systemd-detect-virt --quiet --private-users || exit 0; mkdir -p /etc/rancher/k3s/config.yaml.d; \
    echo "kubelet-arg+: [feature-gates=KubeletInUserNamespace=true]" >/etc/rancher/k3s/config.yaml.d/zz-sandbox.yaml'
END
done

cd root/etc/systemd/system

cat >default-gateway.service <<END
[Unit]
Description=A default route that leads nowhere: no machine has the gateway's address
DefaultDependencies=no
After=machine-network.service
Before=sysinit.target network-pre.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/sbin/ip route replace default via $1 dev eth0
END
mkdir -p sysinit.target.wants machine-network.service.d
ln -s ../default-gateway.service sysinit.target.wants/

# Only a virtual machine has this unit. It gets its name from the kernel's command line, which outranks what a play sets.
cat >machine-network.service.d/hostname.conf <<'END'
[Service]
ExecStart=/bin/sh -c '[ ! -s /etc/hostname ] || hostname --file /etc/hostname'
END
