# Tests components, not a runbook. The API server, etcd, systemd, Docker and containerd are real. Longhorn is not: there are only
# objects, replica folders and idle processes of its shape, and setup/manager.py, which makes a careless deletion cost the data as
# Longhorn does.
schema: 4
production: {networks: [203.0.113.0/24]}

machines:
  node1: {}
  # Longhorn's objects know this machine by its alias.
  node2: {aliases: [node2.home]}

image:
  packages: [busybox-static, docker.io, etcd-server]

tools:
  - {conda: kubernetes-server=1.34.3, for: [machines], programs: [kube-apiserver]}
  - {conda: kubernetes-client=1.34.3, for: [operator], programs: [kubectl]}

provision: {script: setup/lab.sh}
operator:
  ca: /safe/server.crt
  env: {KUBECONFIG: /safe/kubeconfig}

probes:
  volumes: {use: longhorn.volumes-healthy}
  # A dry run passes the webhook.
  webhook: {run: "kubectl -n longhorn-system annotate volumes.longhorn.io cache test=yes --dry-run=server"}
  services: {script: setup/services-run.sh, on: node2}
settle: 15s

stores:
  configmaps: {write: stores/write.sh, readAll: stores/read-all.sh}

drills:
  ReplicaCorruption:
    cases:
      - name: on node2
        inject: {use: longhorn.corrupt-replica, volume: shop/data, on: node2}
        confirm: &differ {use: longhorn.replicas-differ, volume: shop/data, within: 10s}
        expect: &identical {use: longhorn.replicas-identical, volume: shop/data}
      # The section copies from this very replica.
      - name: on node1
        inject: {use: longhorn.corrupt-replica, volume: pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4, snapshot: monday}
        confirm: *differ
        expect: *identical
      - name: no snapshot
        inject: {use: longhorn.corrupt-replica, volume: cache}
        confirm: *differ

  ObjectLoss:
    cases:
      - name: data left
        inject: &delete {use: longhorn.delete-objects, volume: shop/data}
        confirm:
          - &orphaned {use: longhorn.replicas-orphaned, volume: shop/data, within: 10s}
          - name: only the other volume has objects
            run: |
              left=$(kubectl -n longhorn-system get lhv,lhe,lhr,lhsnap,lhva --output=name)
              [[ $left != *pvc-* && $left != *snapshot* && $(wc -l <<<"$left") = 5 ]]
        expect:
          - *identical
          - name: the webhook is back
            run: kubectl -n longhorn-system get replicas.longhorn.io -o json | jq -e 'all(.items[]; .metadata.finalizers == ["longhorn.io"])'
      # Also shows that the manager does erase, so that the case above could fail.
      - name: data erased too
        inject:
          - run: kubectl -n longhorn-system delete lhr pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4-r-c80a51f3 --wait=false
          - name: the manager erases that replica
            on: node1
            run: while [ -e /var/lib/longhorn/replicas/pvc-* ]; do sleep 0.1; done
            timeout: 20s
          - *delete
          - {run: "rm -r /mnt/*/longhorn/replicas/pvc-*", on: node2}
        confirm: *orphaned

  Degradation:
    cases:
      - name: a rebuild and a lost Volume
        inject:
          - {use: longhorn.delete-objects, volume: shop/data}
          - run: >-
              kubectl -n longhorn-system patch engines.longhorn.io cache-e-0 --type=merge
              --patch='{"status": {"replicaModeMap": {"cache-r-2b8e0f17": "WO"}}}'
        confirm: *orphaned

  Kill:
    cases:
      - name: a unit and two containers
        inject:
          - {use: unit.kill, target: node2, unit: worker}
          - {use: container.kill, target: all, container: db}
          - {use: container.kill, target: node2, container: app, pod: shop/web-*}
        confirm:
          - {run: "systemctl show worker --property=ExecMainStatus | grep =9", on: node2, within: 10s}
          - name: Docker has applied the restart policy
            run: "docker inspect shop-db-1 --format='{{.RestartCount}}' | grep -x 1"
            on: node2
            history: true
          - {run: "systemctl show pod@web-0 --property=ExecMainStatus | grep =137", on: node2, within: 10s}
      - name: a stopped unit
        inject: {use: unit.kill, target: node2, unit: etcd}
        confirm: &never {run: "false"}
      - name: an unknown pod
        inject: {use: container.kill, target: node2, container: app, pod: shop/api-*}
        confirm: *never
