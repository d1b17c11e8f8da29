# THIS PROFILE HAS NEVER RUN: it needs a host with the internet. README.md says what was checked.
# k3s on three VMs, Longhorn on their second disks, Vault on a Longhorn volume, and the Vault Secrets Operator.
schema: 2
provider: qemu
# Longhorn attaches volumes by iSCSI, so even the plays must run on VMs.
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
  packages: [cryptsetup-bin, dmsetup, e2fsprogs, nfs-common, open-iscsi]

tools:
  - conda: kubernetes-client=1.34.3
    for: [operator]
    programs: [kubectl]
    arm64: {url: "https://dl.k8s.io/release/v{version}/bin/linux/arm64/{program}", checksum: "{url}.sha256"}
  - {conda: kubernetes-helm=4.2.0, for: [operator]}
  - {conda: vault=1.21.4, for: [operator]}

downloads:
  hosts:
    # k3s's installer and program, and Longhorn's chart
    - github.com
    - "*.githubusercontent.com"
    # The charts
    - charts.longhorn.io
    - helm.releases.hashicorp.com
    # The images of k3s, Longhorn, Vault and the operator
    - "*.docker.io"
    - production.cloudflare.docker.com
    - production.cloudfront.docker.com
    # The image of the operator's sidecar
    - quay.io
    - "*.quay.io"

provision:
  - ansible: {playbook: plays/site.yml, inventory: inventory/hosts.yml}
afterBoot: {script: plays/scripts/unseal.sh, timeout: 15m}

operator:
  env:
    KUBECONFIG: /safe/kubeconfig
    VAULT_ADDR: http://pi1:30820

runbook:
  path: CLUSTER_RECOVERY.md
  sections:
    ReplicaCorruption: [A replica is corrupted, Vault is sealed]

probes:
  nodes: {use: kubernetes.nodes-ready}
  vault: {use: vault.unsealed}
  pods: {use: kubernetes.pods-ready}
  volumes: {use: longhorn.volumes-healthy, replicas: 3}
  secrets: {script: probes/secret-is-delivered.sh}
settle: 10m

stores:
  vault: {use: vault, address: "http://pi1:30820", mount: kvv2, path: ledger, tokenFile: /safe/ledger-token}

drills:
  ReplicaCorruption:
    breaks: one replica of a volume differs from the others, and Longhorn has not noticed
    stepTimeout: 10m
    cases:
      - name: one replica of Vault's volume
        prepare: {script: faults/take-snapshot.sh}
        inject: {use: longhorn.corrupt-replica, volume: &volume tools/data-vault-0, on: pi2}
        confirm: {use: longhorn.replicas-differ, volume: *volume}
        expect: {use: longhorn.replicas-identical, volume: *volume}

  VaultSeal:
    breaks: Vault's process dies, and comes back sealed
    stepTimeout: 10m
    cases:
      - name: its container killed
        inject: {use: container.kill, target: all, container: vault, pod: tools/vault-0}
        confirm: {use: vault.sealed, within: 3m}
