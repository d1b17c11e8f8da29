# This profile has not run with k3s or the Secrets Operator. README.md says what has run.
# k3s on three VMs, Longhorn on their second disks, Vault on a Longhorn volume, and the Vault Secrets Operator.
schema: 4
provider: qemu
# Pods mount Longhorn's volumes by iSCSI, so even the plays must run on VMs.
needs: [own-kernel]

production:
  networks: [192.168.1.201/32, 192.168.1.202/32, 192.168.1.203/32]

machines:
  # Not /dev/sdb: the kernel gives such names to attached volumes.
  pi1: &machine {cpus: 2, memory: 4GiB, disks: [{device: /dev/vdb, size: 10GiB}]}
  pi2: *machine
  pi3: *machine

image:
  debian: bookworm
  user: pi
  disk: 16GiB
  packages: [cryptsetup-bin, dmsetup, e2fsprogs, nfs-common, open-iscsi, procps]

tools:
  - conda: kubernetes-client=1.34.3
    for: [operator]
    programs: [kubectl]
    arm64: {url: "https://dl.k8s.io/release/v{version}/bin/linux/arm64/{program}", checksum: "{url}.sha256"}
  - {conda: kubernetes-helm=4.2.0, for: [operator]}
  - {conda: vault=1.21.4, for: [operator]}

downloads:
  # The set k3s has GitHub and Docker Hub, with Longhorn's chart and most images. Quay has the operator's sidecar.
  hosts: [k3s, quay, charts.longhorn.io, helm.releases.hashicorp.com]

buckets: ["http://192.168.1.210:9000/longhorn"]

provision:
  - ansible: {playbook: plays/site.yml, inventory: inventory/hosts.yml}
afterBoot: {script: plays/scripts/unseal.sh, timeout: 15m}

operator:
  env:
    KUBECONFIG: /safe/kubeconfig
    VAULT_ADDR: http://pi1:30820
  manualSteps: human.yml

runbook:
  path: CLUSTER_RECOVERY.md
  files: [scripts]
  sections:
    ReplicaCorruption: [A replica is corrupted, Vault is sealed]
    NodeLoss: [A node is dead, Vault is sealed, The dead node is repaired]
    DumpRestore:
      [The power was cut, Longhorn has lost a volume, Restore the objects from a dump, Start the restored volume, Vault is sealed]
    DataRescue:
      [The power was cut, Longhorn has lost a volume, Copy the data into a new volume, Start the restored volume, Vault is sealed]
  steps:
    - {heading: The power was cut, cases: [a power cut with a dump, a power cut without a dump]}

probes:
  nodes: {use: kubernetes.nodes-ready}
  vault: {use: vault.unsealed}
  pods: {use: kubernetes.pods-ready}
  volumes: {use: longhorn.volumes-healthy, replicas: 3}
  secrets: {script: probes/secret-is-delivered.sh}
settle: 10m

stores:
  vault: {use: vault, address: "http://pi1:30820", mount: kvv2, path: ledger, tokenFile: /safe/ledger-token}

# The ledger writes before and after each `backup`. So its records are in a snapshot and in the head, and an old folder lacks some.
drills:
  ReplicaCorruption:
    breaks: one replica of a volume differs from the others, and Longhorn has not noticed
    stepTimeout: 10m
    cases:
      - name: one replica of Vault's volume
        backup: &snapshot {script: faults/take-snapshot.sh}
        inject: &corrupt {use: longhorn.corrupt-replica, volume: &volume tools/data-vault-0, on: pi2}
        confirm: &differ {use: longhorn.replicas-differ, volume: *volume}
        expect: &identical {use: longhorn.replicas-identical, volume: *volume}

  SelfHealing:
    breaks: one replica of a volume differs from the others, and Longhorn's own check is about to find it
    stepTimeout: 10m
    cases:
      - name: checked every minute
        backup: *snapshot
        prepare: {script: faults/check-every-minute.sh, timeout: 6m}
        # The preparation changes this setting.
        mayDiffer: ["kubernetes: definition of Setting.longhorn.io longhorn-system/snapshot-data-integrity-cronjob"]
        inject: *corrupt
        confirm: *differ
        healsItself: Longhorn compares the snapshots' checksums, and rebuilds the replica that differs
        expect: [*identical, {use: longhorn.damage-detected, volume: *volume}]

  NodeLoss:
    breaks: the node to which a volume is attached dies
    stepTimeout: 15m
    cases:
      - name: pi3 with Vault's volume
        backup: *snapshot
        prepare: {name: the volume is on pi3, run: bash faults/attached-to.sh pi3}
        inject: {use: machine.power-cut, target: pi3}
        confirm: {use: machine.unreachable, target: pi3}
        expect: [*identical, {name: the volume has moved, run: bash faults/attached-to.sh pi2}]

  DumpRestore:
    breaks: Longhorn's objects of a volume are deleted, and there is a dump of them
    stepTimeout: 20m
    cases:
      - name: a power cut with a dump
        backup:
          - *snapshot
          - &old {script: faults/leave-old-folders.sh}
          - run: kubectl -n longhorn-system get volumes.longhorn.io,replicas.longhorn.io -o json >~/longhorn-objects.json
        # The objects go first, so that no engine is started again after the cut.
        inject: &outage
          - &delete {use: longhorn.delete-objects, volume: *volume}
          - {name: the deletion is on the server's disk, run: sync --file-system /var/lib, on: pi1}
          - {use: machine.power-cut, target: all}
        confirm: &dark {use: machine.unreachable, target: all}
        expect: *identical

  DataRescue:
    breaks: Longhorn's objects of a volume are deleted, and its folders are of different ages
    stepTimeout: 20m
    cases:
      - name: a power cut without a dump
        backup: [*snapshot, *old]
        inject: *outage
        confirm: *dark
      - name: the engine still runs
        backup: [*snapshot, *old]
        inject: *delete
        confirm:
          - {use: longhorn.replicas-orphaned, volume: *volume}
          - name: Longhorn reports an engine without an object
            run: kubectl -n longhorn-system get orphans.longhorn.io -o 'jsonpath={..orphanType}' | grep engine-instance
            within: 3m
        keepsWorking: [vault]

  VaultSeal:
    breaks: Vault's process dies, and comes back sealed
    stepTimeout: 10m
    cases:
      - name: its container killed
        inject: {use: container.kill, target: all, container: vault, pod: tools/vault-0}
        confirm: {use: vault.sealed, within: 3m}
