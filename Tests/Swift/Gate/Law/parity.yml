# What prod has, and what this profile has in its place. Everything that is not the same says why, and what a
# drill with the stand-in cannot show. `observe` is run as root in the guests; what it prints must be `version`.
# `changeClasses` are those for which a drill with the stand-in does not count unless .gate/policy.yml grants it;
# `cannotRepresent` are kinds of fault, as patterns, for which nobody can grant it.
components:
  - component: nodes
    prod: three arm64 Raspberry Pis
    kind: substitution
    here:
      name: three QEMU machines
      version: 3 x x86_64
      observe: echo "3 x $(uname -m)"
    reason: the drills run on x86-64 hosts; an arm64 guest boots here under emulation, too slowly for a drill
    cannotShow: [faults of SD cards and of the Pis' hardware, arm64-only behaviour]
    changeClasses: [ansible]
  - component: Vault
    prod: HashiCorp Vault in k3s
    kind: substitution
    here:
      name: OpenBao
      version: 2.7.2
      # What the server that runs said at its start; the program on the disk may be newer.
      observe: journalctl --unit openbao --output cat | grep -Eo 'Version. OpenBao v[0-9.]+' | tail -n 1 | grep -Eo '[0-9.]+$'
    reason: Vault's binaries cannot be had from the package registries that this profile is built from
    cannotShow: [behaviour in which OpenBao differs from Vault, Vault's own storage upgrades, pods and their probes]
    changeClasses: [vault]
  - component: k3s
    prod: v1.34.3+k3s1
    kind: absence
    reason: services run straight on the machines
    cannotShow: [anything that Kubernetes does]
    changeClasses: [kubernetes, gitops]
  - component: Longhorn
    prod: replicated volumes across the three nodes
    kind: substitution
    here:
      name: GlusterFS, replica 3 with quorum, bitrot detection and self-heal
      version: "10.3"
      observe: glusterfs --version | sed -n '1s/^glusterfs //p'
    reason: Longhorn needs Kubernetes; GlusterFS keeps the same promise, a whole copy on each of three machines
    cannotShow:
      - Longhorn's engines, rebuilds, snapshots and backups, and its volumes being attached and fenced
      - block devices and their file systems; here files are what is replicated
      - a dead replica that holds writers up for longer or shorter than GlusterFS does (10 s, network.ping-timeout)
      - durability of a directory's own sync, which GlusterFS answers without one (the app syncs the file again instead)
      - what an intruder inside the segment could read, since the bricks speak without TLS here
    changeClasses: [storage]
    # After these it is the volume's own engine that brings redundancy back, and that is another here.
    cannotRepresent: ["node lost*", "all machines lost*", "power cut*", "*replica*", "*copy*", "*copies*", "*disk*", "*file*"]
  - component: Vault Secrets Operator
    prod: in k3s
    kind: absence
    reason: needs Kubernetes
    cannotShow: [how secrets reach pods]
    changeClasses: [vault, kubernetes]
  - component: the apps
    prod: public CMS, email gateway, Dolibarr ERP, url-shortener, telegram-gateway, dance-lessons-coach
    kind: substitution
    here:
      name: one canary app, a url-shortener with uploads, its password leased from Vault by an agent
      version: python3.11
      observe: readlink /usr/bin/python3
      on: [pi1]
    reason: the apps' own code is not here; one that needs Vault, the database and the volume stands in for all
    cannotShow: [what else the apps do, pods and their probes, ingress and load balancing]
    changeClasses: [gitops]
  - component: ArgoCD app-of-apps
    prod: delivers the apps from Git
    kind: absence
    reason: needs Kubernetes; the app is installed by the plays, and a person moves it
    cannotShow: [delivery, drift and roll-back of apps]
    changeClasses: [gitops]
  - component: PostgreSQL
    prod: docker-compose on pi2, outside the cluster
    kind: substitution
    here:
      name: PostgreSQL, Debian's package under systemd
      version: "15"
      observe: cat /var/lib/postgresql/15/main/PG_VERSION
      on: [pi2]
    reason: there is no registry to have a container image from; the server is the same
    cannotShow: [faults of Docker and of its volumes, versions other than Debian's]
    changeClasses: [postgres]
  - component: Gitea
    prod: docker-compose on pi2, outside the cluster
    kind: substitution
    here:
      name: git-http-backend behind lighttpd
      version: git version 2.39
      observe: git version | grep -Eo '^git version [0-9]+[.][0-9]+'
      on: [pi2]
    reason: Gitea cannot be had from the package registries that this profile is built from; its store is the same
    cannotShow: [Gitea's database, its users, hooks and web pages, faults of Docker]
    changeClasses: [gitops]
