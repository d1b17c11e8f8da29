# k3s's own disasters, on container machines and without Longhorn. README.md says which k3s has run.
schema: 4
# Paths start at the top of the example, since this profile shares the other one's plays.
root: ../..

production:
  networks: [192.168.1.201/32, 192.168.1.202/32, 192.168.1.203/32]

machines:
  pi1: &machine {cpus: 2, memory: 2GiB}
  pi2: *machine
  pi3: *machine

image:
  debian: bookworm
  user: pi
  packages: [procps, sqlite3]

tools:
  - conda: kubernetes-client=1.34.3
    for: [operator]
    programs: [kubectl]
    arm64: {url: "https://dl.k8s.io/release/v{version}/bin/linux/arm64/{program}", checksum: "{url}.sha256"}

downloads:
  hosts: [k3s]
  # A machine that is rebuilt downloads k3s and its images again.
  duringDrills: [k3s]

ansible: {config: drills/k3s-longhorn/ansible.cfg}

provision:
  - ansible: {playbook: drills/k3s-longhorn/plays/k3s.yml, inventory: drills/k3s-longhorn/inventory/hosts.yml}
  - run: kubectl apply -f drills/k3s/shop.yml && kubectl -n shop rollout status daemonset/shop --timeout=4m
    timeout: 5m

operator:
  env: {KUBECONFIG: /safe/kubeconfig}
  manualSteps: drills/k3s/human.yml

runbook:
  path: drills/k3s/CLUSTER_RECOVERY.md
  files: [scripts]

probes:
  nodes: {use: kubernetes.nodes-ready}
  pods: {use: kubernetes.pods-ready}
  # An empty cluster passes the two above.
  shop: {script: drills/k3s/faults/shop-answers.sh}
settle: 3m

stores:
  objects:
    write: {run: 'kubectl -n shop create configmap "record-$1" --from-file=content=/dev/stdin'}
    readAll:
      run: >-
        kubectl -n shop get configmaps -o json |
        jq -r '.items[] | select(.data.content) | "\(.metadata.name | ltrimstr("record-"))\t\(.data.content)"'
    every: 2s

drills:
  PowerCut:
    breaks: all machines lose power at once
    stepTimeout: 5m
    cases:
      - name: all three
        inject: {use: machine.power-cut, target: all}
        confirm: {use: machine.unreachable, target: all}

  DatastoreDamage:
    breaks: the server's state.db is damaged or empty
    stepTimeout: 5m
    cases:
      - name: damaged
        backup: &backup {run: bash drills/k3s/scripts/back-up.sh pi1 /safe/k3s-backup.tar}
        inject:
          # Otherwise SQLite may take every page that is needed from the WAL, and see no damage.
          - &stop {on: pi1, run: "systemctl stop k3s; sqlite3 /var/lib/rancher/k3s/server/db/state.db 'PRAGMA wal_checkpoint(TRUNCATE)'"}
          - {use: file.damage, on: pi1, path: &datastore /var/lib/rancher/k3s/server/db/state.db, how: zero}
          - &start {on: pi1, run: systemctl start --no-block k3s}
        confirm:
          - name: SQLite finds the damage
            on: pi1
            run: "! sqlite3 -readonly -cmd '.timeout 5000' /var/lib/rancher/k3s/server/db/state.db 'PRAGMA quick_check' | grep -x ok"
        allowedLoss: [objects]
      - name: empty
        backup: *backup
        inject: [*stop, {use: file.damage, on: pi1, path: *datastore, how: truncate}, *start]
        confirm:
          - name: k3s is ready, and has lost the shop
            run: kubectl get --raw /readyz && test -z "$(kubectl get namespace shop --ignore-not-found -o name)"
            within: 2m
        allowedLoss: [objects]

  ServerLoss:
    breaks: the disk of the only server dies
    stepTimeout: 10m
    cases:
      - name: pi1
        backup: *backup
        inject: {use: machine.destroy, target: pi1}
        confirm: {use: machine.unreachable, target: pi1}
        allowedLoss: [objects]

  NodePassword:
    breaks: an agent is installed again, and the server still has its old password
    stepTimeout: 5m
    cases:
      - name: pi2 reinstalled
        inject:
          - {on: pi2, run: k3s-agent-uninstall.sh && rm -r /etc/rancher/node}
          - {script: drills/k3s/faults/install-agent.sh, timeout: 5m}
        confirm:
          - name: the server refuses the agent
            on: pi2
            run: journalctl --unit k3s-agent | grep 'Node password rejected'
            history: true
        keepsWorking: [objects]
