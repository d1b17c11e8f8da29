# A lab of prod's shape: Kubernetes on three machines, Vault in a pod, PostgreSQL and Gitea under Docker Compose, Argo CD.
# docs/reference/profiles.md explains the keys, and parity.yml what differs from prod.
schema: 4
provider: containers

production:
  networks: [192.168.1.201/32, 192.168.1.202/32, 192.168.1.203/32]
  backupEvery: 24h
  acceptedGaps:
    "pi1: /var/lib/redis: no job saves it": It is the cache of Argo CD, which fills it again from Git.
    "pi2: /srv/*/secrets: no job saves it": The plays copy them from the secret store, as NodeLoss shows.

machines:
  pi1: {aliases: [pi1.home], cpus: 2, memory: 2GiB}
  pi2: {aliases: [pi2.home, gitea.lab.test], memory: 2GiB}
  pi3: {aliases: [pi3.home, vault.lab.test, erp.lab.test], memory: 2GiB}

image:
  debian: bookworm
  user: pi
  disk: 8GiB
  packages:
    [busybox, catatonit, conntrack, containerd, containernetworking-plugins, curl, docker.io, etcd-client, etcd-server, git,
     iptables, jq, openssl, pgbouncer, python3-psycopg2, redis-server, runc]

tools:
  # What conda-forge does not build for arm64 comes from its makers there. None of these downloads has been tried.
  - conda: kubernetes-server=1.34.3
    for: [machines]
    programs: [kube-apiserver, kube-controller-manager, kube-scheduler]
    arm64: &kubernetes {url: "https://dl.k8s.io/release/v{version}/bin/linux/arm64/{program}", checksum: "{url}.sha256"}
  - {conda: kubernetes-node=1.34.3, for: [machines], programs: [kubelet, kube-proxy], arm64: *kubernetes}
  - {conda: kubernetes-client=1.34.3, for: [machines, operator], programs: [kubectl], arm64: *kubernetes}
  # The version that this Argo CD ships.
  - {conda: kubernetes-helm=3.19.0, for: [machines, operator]}
  - {conda: vault=1.21.4, for: [machines, operator]}
  - conda: argocd-cli=3.4.3
    for: [machines]
    arm64:
      url: https://github.com/argoproj/argo-cd/releases/download/v{version}/argocd-linux-arm64
      checksum: https://github.com/argoproj/argo-cd/releases/download/v{version}/cli_checksums.txt
      file: bin/argocd
  - conda: coredns=1.8.4
    for: [machines]
    arm64:
      url: https://github.com/coredns/coredns/releases/download/v{version}/coredns_{version}_linux_arm64.tgz
      checksum: "{url}.sha256"
  - {conda: traefik=3.7.1, for: [machines]}
  - {conda: gitea=1.25.5, for: [machines]}
  - conda: postgresql=16.14
    libraries:
      [icu=78.3, keyutils=1.6.3, krb5=1.22.2, libgcc=16.2.0, libiconv=1.18, liblzma=5.8.3, libpq=16.14, libstdcxx=16.2.0,
       libxml2-16=2.15.4, libzlib=1.3.2, ncurses=6.6, openssl=3.6.5, readline=8.3, tzdata=2026c]
  - {conda: docker-compose=5.5.1, for: [machines]}
  - {conda: opentofu=1.11.5, for: [operator]}
  - conda: terraform-provider-vault=5.9.0
    for: [operator]
    arm64:
      url: https://releases.hashicorp.com/{program}/{version}/{program}_{version}_linux_arm64.zip
      checksum: https://releases.hashicorp.com/{program}/{version}/{program}_{version}_SHA256SUMS
      file: plugins/registry.terraform.io/hashicorp/vault/{version}/linux_arm64/{program}_v{version}
  - conda: terraform-provider-postgresql=1.26.0
    for: [operator]
    arm64:
      url: https://github.com/cyrilgdn/{program}/releases/download/v{version}/{program}_{version}_linux_arm64.zip
      checksum: https://github.com/cyrilgdn/{program}/releases/download/v{version}/{program}_{version}_SHA256SUMS
      file: plugins/registry.terraform.io/hashicorp/postgresql/{version}/linux_arm64/{program}_v{version}
  # Only for plans: nothing of dns/ is ever applied.
  - conda: terraform-provider-cloudflare=2.8.0
    for: Plan
    # Its makers have no download of 2.8.0, and the records of dns/ are the same in 2.9.0.
    arm64:
      url: https://github.com/cloudflare/{program}/releases/download/v2.9.0/{program}_2.9.0_linux_arm64.zip
      checksum: https://github.com/cloudflare/{program}/releases/download/v2.9.0/{program}_2.9.0_SHA256SUMS
      file: plugins/registry.terraform.io/cloudflare/cloudflare/2.9.0/linux_arm64/{program}_v2.9.0

provision:
  # The lab is saved after Kubernetes and the images, so a change of a policy or a chart does not repeat them.
  - ansible: {playbook: plays/site.yml, inventory: inventory/sandbox/hosts.yml, skipTags: apps}
    reads: [plays, bootstrap/values.yaml]
  - ansible: {playbook: plays/site.yml, inventory: inventory/sandbox/hosts.yml, tags: apps}
afterBoot: {script: hooks/after-boot.sh, timeout: 5m}

operator:
  ca: /safe/ca.pem
  manualSteps: human.yml
  forward: ["erp.lab.test:443", "gitea.lab.test:443"]
  env:
    KUBECONFIG: /safe/kubeconfig
    VAULT_ADDR: https://vault.lab.test
    GIT_CONFIG_GLOBAL: /safe/gitconfig
    PGHOST: pi2.home
    PGUSER: postgres
    PGPASSFILE: /safe/pgpass
    PGSSLMODE: verify-full

runbook:
  path: CLUSTER_RECOVERY.md
  # Pods and Services.
  networks: [10.42.0.0/16, 10.43.0.0/16]
  # These sections end with "Go on with" another.
  sections:
    NodeKill: [A machine is down, Vault is sealed]
    PowerCut: [The power was cut, Vault is sealed]
    VolumeLoss: [A volume is lost or damaged, Vault is sealed]
    DatastoreLoss: [The datastore is lost, Vault is sealed]
    BadCommit: [Argo CD has broken an app, A claim has lost its volume, Vault is sealed]
    BadPolicy: [Vault refuses the app, Vault is sealed]
    BadMigration: [A migration stopped halfway, A database or a table is gone]
    BadPlay: [A play broke the nodes, A machine is down, Vault is sealed]
    BadCertificates: [Certificates are refused, Vault is sealed]
    NodeLoss: [A disk has died, Vault is sealed]
  steps:
    - heading: A claim has lost its volume
      cases: [the app's claim and volume deleted, all claims and volumes deleted, a renamed claim pruned, the root Application deleted]
    - {heading: A document is damaged, cases: a document damaged on disk}
    - {heading: A commit is bad, cases: [a commit that renders and breaks the app, a renamed claim pruned]}
    - {heading: The root Application is gone, cases: the root Application deleted}
    - {prose: If the CA was replaced, cases: the CA replaced}
    - prose: If it was pi2
      cases: ["pi2's disk, with PostgreSQL, Gitea and their dumps"]
      once: &only-once A second restore would discard what was written since the first.
    - {prose: If it was pi3, cases: ["pi3's disk, with Vault's data and the documents"], once: *only-once}
    - prose: Go to the machines
      under: A machine is down
      cases: ["pi1, the only control plane", "pi2, with PostgreSQL and Gitea", "pi3, with Vault and the app", "pi3, cut off while it runs"]

probes:
  nodes: {use: kubernetes.nodes-ready}
  vault: {use: vault.unsealed}
  pods: {use: kubernetes.pods-ready}
  applications:
    use: argocd.synced-and-healthy
    namespace: argocd
    applications: [factory, traefik, hashicorp-vault, pgbouncer, erp]
  erp:
    name: the app's self-test
    # On one line, so that a failure is told with the app's own reason.
    run: curl --fail-with-body --silent --show-error --max-time 30 --request POST https://erp.lab.test/selftest 2>&1 | paste -sd ' '
settle: 90s
logs: {script: changes/logs.sh}

stores:
  vault: {use: vault, address: "https://vault.lab.test", mount: kvv2, path: ledger, tokenFile: /safe/passwords/ledger-vault-token}
  postgres: {use: postgres, address: "pi2.home:5432", database: erp, user: ledger, passwordFile: /safe/passwords/ledger}
  git: {use: git, address: "https://gitea.lab.test/lab/ledger.git", user: lab, passwordFile: /safe/passwords/gitea-token, every: 3s, timeout: 15s}
  rows: {use: http, address: "https://erp.lab.test/rows", tokenFile: /safe/passwords/erp-token}
  documents: {use: http, address: "https://erp.lab.test/documents", tokenFile: /safe/passwords/erp-token}

gates:
  Parity: {prod: gates/public-facts.yml}
  Idempotence: {}
  Plan: {from: gates/plan.yml}
  Canary:
    runbook: {path: NEW_WEB_APP.md, values: {app: canary}}
    section: Add an app
    within: 30s
    # An Application is Healthy only once its pods are ready. Asked for earlier, that would take the blame for two later links.
    links:
      repository: {run: "git ls-remote --exit-code https://gitea.lab.test/lab/canary.git main"}
      database and role: {run: bash gates/link.sh database canary}
      Vault policy and role: {run: bash gates/link.sh vault canary}
      Application Synced: {run: bash gates/link.sh synced canary}
      secret delivered: {run: bash gates/link.sh secret canary}
      pod Running: {run: "kubectl -n canary wait pods -l app=canary --for=condition=Ready --timeout=0"}
      Application Healthy: {run: bash gates/link.sh healthy canary}
      request answered: {run: "curl --fail-with-body -sS --max-time 15 --connect-to ::pi3: -X POST https://canary.lab.test/selftest"}

# How production takes an edit. For any other file that the plays read, they run again.
changes:
  - name: migrate the database
    paths: repositories/erp/schema.sql
    apply:
      - &push {script: changes/push.sh}
      - {run: psql --dbname=erp --set=ON_ERROR_STOP=1 --file=repositories/erp/schema.sql}
    probes: erp
  - name: push and sync
    paths: repositories/**
    apply: *push
    probes: [applications, erp]
    example:
      file: repositories/erp/chart/templates/app.yaml
      append: |
        ---
        {apiVersion: v1, kind: ConfigMap, metadata: {name: example}}
  - name: tofu apply
    paths: iac/**
    apply: {run: bash plays/scripts/tofu.sh apply -auto-approve}
    probes: erp
    example:
      file: iac/vault.tf
      append: |
        resource "vault_policy" "example" {
          name   = "example"
          policy = "path \"kvv2/data/example\" { capabilities = [\"read\"] }"
        }

drills:
  VaultSeal:
    breaks: Vault is sealed
    stepTimeout: 2m
    cases:
      - name: sealed by an operator
        inject: {use: vault.seal}
      - name: its pod deleted
        inject: {run: kubectl -n tools delete pod hashicorp-vault-0}
        confirm: {use: vault.sealed}
      - name: its machine restarted
        inject: {use: machine.restart, target: pi3}
        confirm: {use: vault.sealed, within: 2m}

  NodeKill:
    breaks: one machine is switched off or cut off
    stepTimeout: 2m
    cases:
      - name: pi1, the only control plane
        inject: {use: machine.power-cut, target: pi1}
        confirm: [{use: machine.unreachable, target: pi1}, {use: kubernetes.api-down}]
        keepsWorking: [vault, postgres, git, rows, documents]
      - name: pi2, with PostgreSQL and Gitea
        inject: {use: machine.power-cut, target: pi2}
        confirm: {use: machine.unreachable, target: pi2}
        keepsWorking: [vault, documents]
      - name: pi3, with Vault and the app
        inject: {use: machine.power-cut, target: pi3}
        confirm: {use: machine.unreachable, target: pi3}
        keepsWorking: [postgres, git]
      - name: pi3, cut off while it runs
        inject: {use: machine.unplug, target: pi3}
        confirm:
          - {use: machine.unreachable, target: pi3}
          - name: Vault's pod is stuck in Terminating
            run: kubectl -n tools get pod hashicorp-vault-0 | grep Terminating
            within: 2m
        keepsWorking: [postgres, git]

  PowerCut:
    breaks: all three machines lose their power
    stepTimeout: 2m
    cases:
      - name: all at once
        inject: {use: machine.power-cut, target: all}
        confirm: {use: machine.unreachable, target: all}
      - name: with a webhook deadlock
        prepare: {script: faults/install-webhook.sh}
        inject:
          - {script: faults/deadlock-webhook.sh}
          - {use: machine.power-cut, target: all}
        confirm: {use: machine.unreachable, target: all}
        expect:
          name: the webhook refuses a foreign image again
          run: (kubectl run test --image=example.org/foreign --dry-run=server 2>&1 || true) | grep 'denied the request'
      - name: unflushed writes lost
        inject: {use: machine.power-cut, target: all, loseUnflushed: true}
        confirm: {use: machine.unreachable, target: all}
      - name: clocks long past
        inject: {use: machine.power-cut, target: all, clockBehind: 9000h}
        confirm: {use: machine.unreachable, target: all}

  DatabaseDrop:
    breaks: the app's database or one of its tables is dropped
    stepTimeout: 2m
    cases:
      - name: database dropped
        backup: &dump-postgres {run: systemctl start backup@postgres, on: pi2}
        inject: &drop-database {use: database.drop, on: pi2, container: postgres, database: erp}
        allowedLoss: [rows, postgres]
        mustReport: LOST
      - name: one table dropped
        backup: *dump-postgres
        inject: {run: "psql -d erp -c 'DROP TABLE invoices'"}
        confirm:
          name: the app says that its table does not exist
          run: curl -sS -X POST https://erp.lab.test/selftest | grep 'invoices.* does not exist'
        keepsWorking: [postgres]
        allowedLoss: [rows]
        mustReport: LOST
      - name: the newest dump is empty
        backup: *dump-postgres
        prepare:
          - *dump-postgres
          - {name: the newer dump is emptied, on: pi2, run: 'truncate --size=0 "$(ls /mnt/backups/postgres/*/erp.dump | tail -n 1)"'}
        inject: *drop-database
        allowedLoss: [rows, postgres]
        mustReport: UNUSABLE

  VolumeLoss:
    breaks: claims lose their volumes, or a file on one is damaged
    stepTimeout: 2m
    cases:
      - name: the app's claim and volume deleted
        backup: &dump-volumes {run: systemctl start backup@volumes, on: pi1}
        inject: {use: claim.delete, claim: erp/data}
        confirm: &app-is-empty {name: "the app works, without its oldest document", script: faults/app-is-empty.sh}
        keepsWorking: [documents]
      - name: all claims and volumes deleted
        backup: *dump-volumes
        inject: {use: claim.delete, claim: [erp/data, tools/data-hashicorp-vault-0]}
        confirm:
          name: Vault says that it is not initialised
          run: curl -fsS "$VAULT_ADDR/v1/sys/init" | grep '"initialized":false'
      - name: a document damaged on disk
        backup: {run: systemctl start backup@documents, on: pi3}
        inject:
          name: the first bytes of a document that has a copy are overwritten
          on: pi3
          run: |
            cd "$(ls -d /mnt/backups/documents/* | tail -n 1)"
            printf garbled | dd conv=notrunc of="/$(ls -t mnt/volumes/*/documents/* | sed -n 1p)"
        confirm:
          name: the app serves the garbled document
          run: >-
            curl -fsS -H @<(sed 's/^/Authorization: Bearer /' /safe/passwords/erp-token) https://erp.lab.test/documents
            | jq -er '.[] | select(.content | startswith("garbled")) | .name + " is garbled"'

  DatastoreLoss:
    breaks: etcd cannot start from its data
    stepTimeout: 2m
    cases:
      # Git changes after the snapshot, so Argo CD has one object to prune and one to bring back.
      - name: its log damaged
        backup: &snapshot
          # The backup also runs after the fault and after the recovery, and must then leave Git alone.
          - {run: test -e ~/.delivered || bash faults/deliver-notice.sh before-snapshot && touch ~/.delivered}
          - {run: systemctl start backup@etcd, on: pi1}
        prepare: &change-git {run: bash faults/deliver-notice.sh after-snapshot}
        inject:
          - {run: systemctl stop etcd, on: pi1}
          - {use: file.damage, on: pi1, path: /var/lib/etcd/data/member/wal/*.wal, how: zero}
          - &start-etcd {run: systemctl restart --no-block etcd kube-apiserver, on: pi1}
        confirm: &etcd-is-down
          - {use: kubernetes.api-down}
          - name: etcd has failed to start
            on: pi1
            run: systemctl show etcd --property=AssertResult,NRestarts | grep -E 'AssertResult=no|NRestarts=[1-9]'
            history: true
        keepsWorking: &all-stores [vault, postgres, git, rows, documents]
        expect: &git-is-applied
          name: Argo CD has pruned the old notice and brought back the new one
          run: kubectl -n erp get configmaps -l notice -o name | tee /dev/stderr | diff - <(echo configmap/after-snapshot)
      - name: its folder gone
        backup: *snapshot
        prepare: *change-git
        inject:
          - {run: systemctl stop etcd && rm -r /var/lib/etcd/data, on: pi1}
          - *start-etcd
        confirm: *etcd-is-down
        keepsWorking: *all-stores
        expect: *git-is-applied

  GitDamage:
    breaks: a crash leaves Gitea's repositories with a zeroed branch and an empty object
    stepTimeout: 2m
    cases:
      - name: branch zeroed and newest object emptied
        backup: {run: systemctl start backup@gitea, on: pi2}
        inject: {script: faults/damage-repositories.sh, on: pi2}
        confirm:
          - name: Gitea serves the ledger's branch as zeros
            run: git ls-remote https://gitea.lab.test/lab/ledger.git main | grep -E '^0{40}'
          - name: Argo CD cannot read the app's repository
            run: |
              kubectl -n argocd annotate application erp --overwrite argocd.argoproj.io/refresh=hard
              kubectl -n argocd wait application erp --for='jsonpath={.status.sync.status}=Unknown' --timeout=2s
        allowedLoss: [git]
        mustReport: LOST

  BadCommit:
    breaks: Argo CD delivers a bad commit, or deletes all that it has delivered
    stepTimeout: 5m
    cases:
      - name: a commit that renders and breaks the app
        # Gitea counts the languages again after each push.
        mayDiffer: &statistics ["pi2: table language_stat"]
        inject: {name: a push with a typo in the database's host, run: bash faults/push-value.sh database pgbouncer.tool.svc.cluster.local}
        confirm:
          - name: the app cannot find its database
            run: curl -sS -X POST https://erp.lab.test/selftest | grep 'could not translate host name'
        keepsWorking: [vault, postgres, git, documents]
      - name: a renamed claim pruned
        mayDiffer: *statistics
        backup: *dump-volumes
        inject: {name: a push that renames the app's claim, run: bash faults/push-value.sh claim documents}
        confirm:
          - {use: kubernetes.absent, namespace: erp, objects: pvc/data}
          - *app-is-empty
        keepsWorking: *all-stores
      - name: the root Application deleted
        backup: *dump-volumes
        inject: {run: kubectl -n argocd delete application factory, timeout: 5m}
        confirm:
          - {use: kubernetes.absent, namespace: erp, objects: [deployment/erp, pvc/data]}
          - {use: kubernetes.absent, namespace: tools, objects: [deployment/traefik, pod/hashicorp-vault-0, pvc/data-hashicorp-vault-0]}
        keepsWorking: [postgres, git]

  BadPolicy:
    breaks: the app's policy no longer lets it lease credentials
    stepTimeout: 2m
    cases:
      - name: locked out of its next lease
        inject: &bad-policy {name: tofu apply of a policy with a typo, script: faults/apply-bad-policy.sh}
        confirm:
          name: Vault refuses the app a new lease
          run: curl -sS -X POST https://erp.lab.test/selftest | grep 'postgres/creds/erp.* 403'
        keepsWorking: *all-stores
      - name: found only when the lease has ended
        inject:
          - *bad-policy
          - name: the lease is revoked, and Vault Agent asks for the next
            run: |
              VAULT_TOKEN=$(jq -r .root_token /safe/cluster-keys.json) vault lease revoke -sync -prefix postgres/creds/erp
              kubectl -n erp delete pods -l app=erp-secrets
        confirm:
          - name: Vault Agent is refused
            run: kubectl -n erp logs deployment/erp-secrets | grep 'permission denied'
            history: true
          - name: the app cannot log in to its database
            run: curl -sS -X POST https://erp.lab.test/selftest | grep 'pgbouncer.* FATAL'
        keepsWorking: [vault, postgres, git, documents]

  BadMigration:
    breaks: a migration drops a column whose contents it has failed to convert
    stepTimeout: 2m
    cases:
      - name: half applied
        backup: *dump-postgres
        inject: {run: psql -d erp -f faults/convert-invoices.sql}
        confirm:
          - name: the app misses the old column
            run: >-
              curl -sS -H @<(sed 's/^/Authorization: Bearer /' /safe/passwords/erp-token) https://erp.lab.test/rows
              | grep 'column .*content.* does not exist'
          - name: the new column is empty
            run: psql -d erp -Atc "SELECT count(body) || ' of ' || count(*) || ' rows converted' FROM invoices" | grep '^0 of [1-9]'
        keepsWorking: [postgres, documents]
        allowedLoss: [rows]
        mustReport: LOST

  BadPlay:
    breaks: a play gives every kubelet a configuration with which it cannot start
    stepTimeout: 5m
    cases:
      - name: every kubelet misconfigured and restarted
        inject: {name: the nodes' play with a bad setting, script: faults/run-bad-play.sh, timeout: 5m}
        confirm:
          - name: the API server has no node that is Ready
            run: kubectl wait nodes --all --for=condition=Ready=Unknown --timeout=2s
          - name: the kubelet refuses its configuration
            on: pi3
            run: journalctl --unit kubelet --lines 20 --output cat | grep 'failed to load kubelet config file'
            history: true
        keepsWorking: [vault, postgres, git]

  BadCertificates:
    breaks: the servers have certificates that their clients refuse
    stepTimeout: 5m
    cases:
      - name: the API server's and the ingress's expired
        inject: {name: certificates that ended yesterday are delivered, script: faults/expire-certificates.sh, timeout: 5m}
        mayDiffer: ["pi1: file /etc/lab/apiserver.*"]
        confirm:
          - name: curl refuses the ingress
            run: (curl -sS https://erp.lab.test/healthz 2>&1 || true) | grep 'certificate has expired'
          - name: kubectl refuses the API server
            run: (kubectl get --raw /readyz 2>&1 || true) | grep 'certificate has expired'
            within: 2m
        keepsWorking: [postgres, git]
      - name: the CA replaced
        inject: {name: the plays are run without the CA's key, script: faults/replace-ca.sh, timeout: 5m}
        confirm:
          - name: curl refuses the ingress
            run: (curl -sS https://erp.lab.test/healthz 2>&1 || true) | grep 'SSL certificate problem'
          - name: curl refuses Gitea
            run: (curl -sS https://gitea.lab.test/api/healthz 2>&1 || true) | grep 'SSL certificate problem'
          - name: psql refuses PostgreSQL
            run: (psql -c '' 2>&1 || true) | grep 'certificate verify failed'

  DiskFull:
    breaks: a disk or etcd has no room for another write
    stepTimeout: 2m
    cases:
      - name: Gitea's archives fill the disk that it shares with PostgreSQL
        inject: {use: disk.fill, on: pi2, path: /srv, file: gitea/data/repo-archive/16.zip}
        keepsWorking: [vault, documents]
      - name: etcd reaches its quota
        prepare:
          name: a quota of 24 MiB
          on: pi1
          run: |
            printf '[Service]\nEnvironment=ETCD_QUOTA_BACKEND_BYTES=25165824\n' | install -D /dev/stdin /etc/systemd/system/etcd.service.d/quota.conf
            systemctl daemon-reload && systemctl restart etcd
        inject:
          name: one key is rewritten until etcd refuses
          on: pi1
          run: |
            export ETCDCTL_CACERT=/etc/lab/etcd-ca.crt ETCDCTL_CERT=/etc/lab/etcd-client.crt ETCDCTL_KEY=/etc/lab/etcd-client.key
            timeout 1m sh -c 'until etcdctl alarm list | grep NOSPACE; do head -c 1M /dev/urandom | etcdctl put /churn || true; done'
        confirm:
          name: the API server can store nothing
          run: (kubectl create configmap "probe-$RANDOM" 2>&1 || true) | grep 'database space exceeded'
        keepsWorking: *all-stores

  BadNetwork:
    breaks: every node is Ready, and some of the traffic between pods does not arrive
    stepTimeout: 2m
    cases:
      - name: pi3 cannot reach pi2
        inject: {use: network.partition, from: pi3, to: pi2, oneWay: true}
        confirm:
          name: every node is Ready, and the app cannot reach pgbouncer
          run: |
            kubectl wait nodes --all --for=condition=Ready --timeout=0
            curl -sS -X POST https://erp.lab.test/selftest | grep 'pgbouncer.* timeout expired'
        keepsWorking: [vault, postgres, git, documents]
        mustReport: no ping between
      - name: the cluster's DNS forwards to itself
        inject:
          name: CoreDNS gets itself as its upstream
          run: |
            kubectl -n kube-system get configmap coredns -o json |
              jq '.data.Corefile |= sub("    hosts"; "    loop\n    forward . 127.0.0.1:1053")' | kubectl replace -f -
            kubectl -n kube-system delete pods -l app=coredns
        confirm:
          - name: CoreDNS has detected the loop
            run: (kubectl -n kube-system logs -l app=coredns 2>&1 || true) | grep plugin/loop
            history: false  # The recovery replaces the pod, and so its log.
          - name: the app cannot look up its database
            run: curl -sS -X POST https://erp.lab.test/selftest | grep 'could not translate host name'
        keepsWorking: [postgres, git]
        mustReport: DNS forwards to itself

  NodeLoss:
    breaks: the disk of a machine dies, with the dumps on it
    stepTimeout: 10m
    cases:
      - name: pi2's disk, with PostgreSQL, Gitea and their dumps
        backup: &copy-backups
          - *dump-postgres
          - {run: systemctl start backup@gitea, on: pi2}
          - {run: systemctl start backup@documents, on: pi3}
          - {run: systemctl start backup@etcd, on: pi1}
          - {run: bash plays/scripts/copy-backups.sh}
        inject: {use: machine.destroy, target: pi2}
        confirm: {use: machine.unreachable, target: pi2}
        keepsWorking: [vault, documents]
        allowedLoss: [postgres, git, rows]
        # A new Gitea writes this file itself, and only sometimes as it was.
        mayDiffer: ["pi2: file /srv/gitea/data/data/home/.gitconfig"]
        mustReport: LOST
      - name: pi3's disk, with Vault's data and the documents
        backup: *copy-backups
        inject: {use: machine.destroy, target: pi3}
        confirm: {use: machine.unreachable, target: pi3}
        keepsWorking: [postgres, git]
        allowedLoss: [vault, documents]
        # This is a lease, which Vault Agent asks for again.
        mayDiffer: ["kubernetes: file credentials.json"]
        mustReport: LOST
