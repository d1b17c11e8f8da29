# How this profile represents each part of prod. Every difference has a reason and a list of what a drill cannot show because
# of it. `observe` is run as root on the machines, and its output must equal `version`. For a change of one of the
# `changeClasses`, a drill with the stand-in counts only if .gate/policy.yml grants it; if the drill's kind of fault matches a
# pattern in `cannotRepresent`, no grant helps. `prodVersion` is what gates/prod-facts.sh may find in prod in place of `version`.
components:
  - component: nodes
    prod: three arm64 Raspberry Pis
    kind: substitution
    here:
      name: three Debian machines
      version: 3 x {arch}
      prodVersion: 3 x aarch64
      # Of the credentials on the machines, only the controller manager's may list everything.
      observe: >-
        kubectl --kubeconfig=/etc/lab/kube-controller-manager.yaml get nodes --no-headers --output=custom-columns=:.status.nodeInfo.architecture
        | sed 's/amd64/x86_64/; s/arm64/aarch64/' | sort | uniq -c | awk '{print $1 " x " $2}'
      on: [pi1]
    reason: the machines are containers or virtual, and have the host's processor
    cannotShow: [faults of SD cards and of the Pis' hardware, arm64-only behaviour, how long things take on a Pi]
    changeClasses: [ansible]
  - component: k3s
    prod: v1.34.3+k3s1; pi1 is the only server, probably with SQLite as its datastore
    kind: substitution
    here:
      name: upstream Kubernetes under systemd, with etcd, containerd and CoreDNS
      version: v1.34.3
      prodVersion: v1.34.3+k3s1
      observe: kubectl --kubeconfig=/etc/lab/kubelet.yaml version --output=json | jq -r .serverVersion.gitVersion | grep -Eo '^v[0-9.]+'
    reason: k3s is in neither Debian nor conda-forge; this is the Kubernetes inside it
    cannotShow:
      - k3s's installer, its upgrades, its own datastore and the way to restore that
      - Flannel and ServiceLB; pods are routed statically
      - evictions, and resource limits on machines without cgroup controllers
    ignores:
      network policies: [NetworkPolicy]
      autoscaling, since it has no metrics: [HorizontalPodAutoscaler]
    changeClasses: [kubernetes]
  - component: Kubernetes' waits
    prod: not documented; by default a node is NotReady after 50 s, its pods are evicted 300 s later, and restarts back off to 300 s
    kind: substitution
    here:
      name: restarts within 2 s, and on container machines NotReady after 16 s and eviction 15 s later
      version: 16s
      observe: sed -n 's/.*--node-monitor-grace-period=\([0-9a-z]*\).*/\1/p' /usr/local/sbin/paced
      on: [pi1]
    reason: a drill would spend most of its time waiting
    cannotShow: [the minutes that these waits add to an outage in prod]
  - component: Vault
    prod: HashiCorp Vault, standalone, in namespace tools, on a claim, with one key share in a file; its version is not documented
    kind: same
    here:
      name: HashiCorp Vault
      version: 1.21.4
      observe: curl -fsS --cacert /etc/lab/lab-ca.crt https://vault.lab.test/v1/sys/seal-status | jq -r .version
      on: [pi3]
  - component: Vault's contents
    prod: the engines kvv1, kvv2, transit and postgres; logins for pods and for Gitea's CI; HashiCorp's chart
    kind: substitution
    here:
      name: kvv2, postgres and the login for pods, with leases of a year, from a chart of this profile
      version: raft
      observe: curl -fsS --cacert /etc/lab/lab-ca.crt https://vault.lab.test/v1/sys/seal-status | jq -r .storage_type
      on: [pi3]
    reason: only what the app needs is here, and a lease must outlast a checkpoint
    cannotShow: [a lease that ends during an outage, transit, the CI's login]
  - component: Vault Secrets Operator
    prod: delivers static and leased secrets as Kubernetes Secrets
    kind: substitution
    here:
      name: Vault Agent
      version: 1.21.4
      observe: vault version | sed -E 's/^Vault v?([0-9.]+).*/\1/'
      on: [pi3]
    reason: the operator is in neither Debian nor conda-forge; the agent logs in the same way and leases the same credentials
    cannotShow: [the operator's custom resources, its caching and its restarts of apps]
    changeClasses: [vault, kubernetes]
  - component: Longhorn
    prod: replicated volumes across the three nodes
    kind: absence
    reason: >-
      it is in neither Debian nor conda-forge, and needs iSCSI; claims bind to a pool of node-local volumes on pi3, with Retain
    cannotShow:
      - replicas, rebuilds, snapshots and Longhorn's own objects and backups
      - volumes being attached and fenced, and a pod that moves to another node with its data
    changeClasses: [storage]
    cannotRepresent: ["*"]
  - component: ArgoCD app-of-apps
    prod: a root chart, with automatic sync, prune and self-heal; Image Updater; its version is not documented
    kind: substitution
    here:
      name: Argo CD's controller and repository server, in one pod
      version: 3.4.3
      observe: argocd version --client --short | grep -Eo '[0-9]+[.][0-9]+[.][0-9]+'
      on: [pi1]
    reason: the program is Argo CD's own, but its package has no manifests, and the charts were written for this profile
    cannotShow: [the web server and the argocd command, Image Updater, the validation of an Application's fields]
    changeClasses: [gitops]
  - component: the app-of-apps list
    prod: probably tools, cms, webapp, erp, erp-sandbox, url-shortener, telegram-gateway and dance-lessons-coach, beside the root
    kind: substitution
    here:
      name: the Applications
      version: erp, factory, hashicorp-vault, pgbouncer, traefik
      observe: >-
        kubectl --kubeconfig=/etc/lab/kube-controller-manager.yaml get applications.argoproj.io --all-namespaces --no-headers
        --output=custom-columns=:.metadata.name | LC_ALL=C sort | paste -sd, | sed 's/,/, /g'
      on: [pi1]
    reason: only the ERP has a counterpart, and each of the tools that it needs is an Application of its own
    cannotShow: [how the apps bear on each other]
  - component: PostgreSQL
    prod: docker-compose on pi2, outside the cluster; probably version 16
    kind: substitution
    here:
      name: PostgreSQL, conda-forge's build under Docker Compose
      version: "16"
      prodVersion: "16"
      observe: docker exec postgres psql -Atc 'SHOW server_version' | cut -d. -f1
      on: [pi2]
    reason: there is no registry to have the official image from
    cannotShow: [the official image's start-up script]
    changeClasses: [postgres]
  - component: pgbouncer
    prod: in namespace tools, checking logins through user_lookup(); its version is not documented
    kind: same
    here:
      name: PgBouncer
      version: 1.18.0
      observe: /usr/sbin/pgbouncer --version | sed -n 's/^PgBouncer //p'
      on: [pi2]
  - component: Gitea
    prod: docker-compose on pi2, outside the cluster; its version is not documented
    kind: same
    here:
      name: Gitea
      version: 1.25.5
      observe: curl -fsS --cacert /etc/lab/lab-ca.crt https://gitea.lab.test/api/v1/version | jq -r .version | grep -Eo '^[0-9.]+'
      on: [pi2]
  - component: servers under Docker Compose
    prod: PostgreSQL and Gitea, on pi2
    kind: same
    here:
      name: the running containers of Compose
      version: gitea, postgres
      observe: >-
        docker ps --filter label=com.docker.compose.service --format '{{.Image}}'
        | sed -nE 's/^(.*\/)?(gitea|postgres)[:@].*/\2/p' | sort | paste -sd, | sed 's/,/, /g'
      on: [pi2]
  - component: database and Git servers in the cluster
    prod: none, so that both outlive the cluster
    kind: same
    here:
      name: the workloads with an image of PostgreSQL or Gitea
      version: none
      observe: >-
        images=$(kubectl --kubeconfig=/etc/lab/kube-controller-manager.yaml get deployments,statefulsets,daemonsets --all-namespaces
        --output='jsonpath={..image}') && { printf '%s\n' $images | grep -E '(^|/)(gitea|postgres)[:@]' || echo none; }
      on: [pi1]
  - component: CI and image registry
    prod: Gitea Actions applies OpenTofu 1.8.2, with its state in a bucket; Gitea serves the images
    kind: absence
    reason: the plays run OpenTofu 1.11 with a local state, and each machine builds its images from its own files
    cannotShow: [workflows and runners, a pull that fails because Gitea is down]
  - component: ingress
    prod: Traefik with CrowdSec, behind a Cloudflare tunnel
    kind: substitution
    here:
      name: Traefik on pi3's port 443
      version: 3.7.1
      observe: traefik version | sed -n 's/^Version:[[:space:]]*v\{0,1\}//p'
      on: [pi3]
    reason: nothing in the sandbox reaches the internet
    cannotShow: [CrowdSec, the tunnel, an ingress that outlives its node]
  - component: step-ca
    prod: on pi1 with replicas on pi2 and pi3, issuing certificates to Traefik
    kind: absence
    reason: it is in neither Debian nor conda-forge; the plays issue certificates for ten years with OpenSSL
    cannotShow: [ACME, renewal, the loss of step-ca]
    changeClasses: [pki]
  - component: DNS and mail
    prod: Pi-hole on pi1 and pi3; a zone at Cloudflare; mail at Zoho
    kind: absence
    reason: the lab's names are in /etc/hosts, and nothing in the sandbox reaches the internet
    cannotShow: [a name that does not resolve while pi1 and pi3 are down, anything about the public zone or mail]
    changeClasses: [dns]
  - component: the apps
    prod: Dolibarr ERP, CMS, webapp, url-shortener, telegram-gateway, dance-lessons-coach, and the monitoring in tools
    kind: substitution
    here:
      name: one app like the ERP
      version: python3.11
      observe: readlink /usr/bin/python3
      on: [pi3]
    reason: the apps' own code is not here; one that needs Vault, pgbouncer, the database and a claim stands in for all
    cannotShow: [what else the apps do, rows that refer to documents, alerts]
    changeClasses: [gitops]
  - component: backups
    prod: daily dumps of PostgreSQL, Gitea and the volume objects, kept three days on a Longhorn volume; none of the datastore
    kind: substitution
    here:
      name: the same three dumps on each machine's own disk, and beyond prod etcd snapshots and copies of the documents
      version: "04:00"
      observe: sed -n 's/^OnCalendar=//p' /etc/systemd/system/backup@.timer
    reason: without the two that prod lacks, a lost datastore and a damaged document could not be recovered at all
    cannotShow:
      - that prod would survive DatastoreLoss or a damaged document; it would not, until it takes these backups too
      - dumps that are out of reach because Longhorn is down
      - Gitea's issues and attachments coming back; its dump here is the repositories, and its database with PostgreSQL's
  - component: copies of the backups
    prod: none of the dumps leaves the Longhorn volume on the same three machines, and Vault has no backup
    kind: substitution
    here:
      name: beyond prod, copies of the dumps, of PostgreSQL's passwords and of Vault on the operator's side
      version: raft
      observe: curl -fsS --cacert /etc/lab/lab-ca.crt https://vault.lab.test/v1/sys/seal-status | jq -r .storage_type
      on: [pi3]
    reason: a machine's dumps die with its disk here, so without these copies NodeLoss could not be recovered at all
    cannotShow:
      - that prod would survive NodeLoss; there it depends on Longhorn's other replicas, and PostgreSQL's passwords are in no dump
      - the loss of pi1, and of the operator's own disk
