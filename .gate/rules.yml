# Which change classes a change touches. Every rule that matches a file counts; one that no rule matches is refused.
#   paths     `*` and `?` within one name, `**` for any number of folders
#   content   a regular expression that one of the changed lines must match; without it the path is enough
#   wholeFile any line of the file may match `content`, changed or not
#   classes   ansible, vault, postgres, gitops, dns, storage, kubernetes, pki, recovery
#   decided   a person approves such a change, whatever the drills show. A profile's manifest, its human.yml and the scripts of
#             its probes and faults need that without a rule (docs/reference/gate.md)
#   harmless  no drill could show anything about it
rules:
  # What the gate decides by, and what it is.
  - paths: [".gate/**", RECOVERY_MAP.md, "Fixtures/*/parity.yml"]
    classes: [recovery]
    decided: true
    why: what the gate decides by
  - paths:
      - "Sources/Judging/Gate/**"
      - "Sources/Programs/drill-gate/**"
      - "Sources/Support/Basics/**"
      - "Sources/Formats/Evidence/**"
      - "Sources/Formats/Ledger/**"
      - "Sources/Formats/Runbooks/**"
      - "Sources/Support/CCMark/**"
      - "Sources/Support/StrictYAML/**"
      - Package.swift
      - ".ci/**"
      - ".gitea/**"
      - ".github/**"
    classes: [recovery]
    decided: true
    why: the gate itself, what it is built from, and what runs it
  - paths:
      - "Drills/**"
      - "Sources/Programs/DrillKit/**"
      - "Sources/Engine/DrillEngine/**"
      - "Sources/Formats/DrillManifest/**"
      - "Sources/Features/Apply/**"
      - "Sources/Features/DrillRunner/**"
      - "Sources/Judging/DNSRules/**"
      - "Sources/Programs/DrillTesting/**"
      - "Sources/Support/EmbedPython/**"
      - "Sources/Lab/JobWatching/**"
      - "Sources/Judging/Findings/**"
      - "Sources/Judging/Judges/**"
      - "Sources/Judging/Questions/**"
      - "Sources/Lab/FaultsAndProbes/**"
      - "Sources/Lab/Provisioning/**"
      - "Sources/Lab/DrillLab/**"
      - "Sources/Sandbox/Operator/**"
      - "Sources/Python/components/**"
      - "Sources/Python/survey/**"
      - "Sources/Judging/Surveys/**"
      - "Sources/Sandbox/ledger-client/**"
    classes: [recovery]
    decided: true
    why: the faults and probes, and the engine that gives the verdicts
  - paths: ["Fixtures/*/gates/plan*", "Fixtures/*/gates/plan*/**"]
    classes: [dns]
    decided: true
    why: what a plan may not do, and the state that it is made against
  - paths: ["Fixtures/*/profile.yml"]
    content: '\bPlan\b'
    classes: [dns]
    decided: true
    why: where the rules for plans are

  # The runbook and its tools.
  - paths: ["Fixtures/*/CLUSTER_RECOVERY.md", "Fixtures/*/human.yml"]
    classes: [recovery]
    why: the runbook and its manual steps
  - paths: ["Fixtures/NO_RUNBOOK.md", "Fixtures/one-node/**", "Fixtures/three-nodes/**", "Fixtures/*/profile.yml", "Fixtures/*/tools.lock", "Fixtures/*/*.md", "Fixtures/*/hooks/**", "Fixtures/*/faults/**", "Fixtures/*/stores/**"]
    classes: [recovery]
    why: a profile's manifest, with its tools, faults, health checks and store clients
  - paths: ["Fixtures/*/gates/**", "Fixtures/*/changes/**"]
    classes: [recovery]
    why: the fidelity gates, and how a change is applied
  - paths: ["Sources/**", "Drills/**", Package.swift, Makefile, "Scripts/**"]
    classes: [recovery]
    why: the drills and what runs them
  - paths: ["Ansible/**"]
    classes: [recovery]
    why: what keeps plays from prod

  # What configures the machines, by path.
  - paths: ["Fixtures/*/plays/**", "Fixtures/*/inventory/**", "Fixtures/*/ansible.cfg"]
    classes: [ansible]
    why: plays and inventory
  - paths: ["Ansible/**", "Fixtures/*/profile.yml", "Fixtures/*/tools.lock"]
    classes: [ansible]
    why: the collection that plays use, the machines, and their tools
  - paths: ["Fixtures/*/plays/vault.yml", "Fixtures/*/plays/**/vault-*"]
    classes: [vault]
    why: Vault, and who logs in to it
  - paths: ["Fixtures/*/plays/**/*postgres*", "Fixtures/*/plays/**/pg_hba.conf", "Fixtures/*/plays/**/*.sql*"]
    classes: [postgres]
    why: the database, and who logs in to it
  - paths: ["Fixtures/*/plays/**/*volume*"]
    classes: [storage]
    why: volumes
  - paths: ["Fixtures/*/plays/**/*.pem", "Fixtures/*/plays/scripts/make-secrets.sh"]
    classes: [pki]
    why: certificates and their authority
  - paths: ["Fixtures/*/plays/**/*.zone", "Fixtures/*/dns/**"]
    classes: [dns]
    why: names and zones

  # What runs in a cluster, by path.
  - paths: ["Fixtures/*/repositories/**"]
    classes: [gitops]
    why: what Argo CD delivers to the cluster
  - paths: ["Fixtures/*/bootstrap/**"]
    classes: [gitops, kubernetes]
    why: Argo CD, and what the cluster needs before it
  - paths:
      - "Fixtures/*/iac/**"
      - "Fixtures/*/repositories/**/*vault*/**"
      - "Fixtures/*/plays/scripts/unseal.sh"
      - "Fixtures/*/plays/scripts/tofu.sh"
    classes: [vault]
    why: Vault's chart and seal, and the policies and engines that OpenTofu applies
  - paths:
      - "Fixtures/*/iac/**/*postgres*"
      - "Fixtures/*/repositories/**/pgbouncer/**"
      - "Fixtures/*/repositories/**/*.sql"
      - "Fixtures/*/plays/compose.yml"
      - "Fixtures/*/plays/files/compose/compose.yaml"
    classes: [postgres]
    why: the database, its schema and its connection pool
  - paths:
      - "Fixtures/*/plays/gitops.yml"
      - "Fixtures/*/plays/compose.yml"
      - "Fixtures/*/plays/files/compose/compose.yaml"
      - "Fixtures/*/plays/scripts/bootstrap.sh"
      - "Fixtures/*/plays/**/*gitea*"
    classes: [gitops]
    why: Gitea, and what installs Argo CD
  - paths:
      - "Fixtures/*/plays/kubernetes.yml"
      - "Fixtures/*/plays/files/node/**"
      - "Fixtures/*/plays/files/containerd/**"
      - "Fixtures/*/plays/files/control-plane/**"
      - "Fixtures/*/plays/templates/pod*"
    classes: [kubernetes]
    why: the control plane, the nodes and the pods' network
  - paths: ["Fixtures/*/plays/backups.yml", "Fixtures/*/plays/files/backup/**"]
    classes: [recovery]
    why: the backups that the runbook restores from
  - paths: ["Fixtures/*/bootstrap/**/volumes.yaml"]
    classes: [storage]
    why: the cluster's volumes
  - paths: ["Fixtures/*/bootstrap/**/coredns.yaml"]
    classes: [dns]
    why: the cluster's DNS

  # A tool's version, in the manifest or in its lock file.
  - paths: &tools ["Fixtures/*/profile.yml", "Fixtures/*/tools.lock"]
    content: '\bvault[=-]v?[0-9]'
    classes: [vault]
    why: Vault's version
  - paths: *tools
    content: '\bkubernetes(-[a-z]+)?[=-]v?[0-9]'
    classes: [kubernetes]
    why: the version of Kubernetes or Helm
  - paths: *tools
    content: '\b(argocd(-cli)?|gitea)[=-]v?[0-9]'
    classes: [gitops]
    why: the version of Argo CD or Gitea

  # The same by content, wherever it stands among what configures the machines and the cluster.
  - paths: &configuration
      - "Fixtures/*/plays/**"
      - "Fixtures/*/inventory/**"
      - "Fixtures/*/repositories/**"
      - "Fixtures/*/bootstrap/**"
      - "Fixtures/*/iac/**"
    content: '(?i)capabilities\s*=|\b(vault|bao) (policy|auth|secrets|write|operator|audit)\b|sys/(policies|policy|auth|mounts|seal|audit)|\bapprole\b'
    classes: [vault]
    why: a Vault policy, login, engine or seal
  - paths: *configuration
    content: '(?i)\bpg_hba\b|^\s*(local|host|host(no)?(ssl|gssenc))\s+\S+\s+\S+\s+\S+|\b(scram-sha-256|wal_level|archive_command|archive_mode|synchronous_commit|full_page_writes)\b|\b(alter|create|drop)\s+(table|database|role|user|schema)\b|\bpostgresql(-client)?-[0-9]'
    classes: [postgres]
    why: who may log in to the database, its log, or its schema
  - paths: *configuration
    content: '(?i)\bnameserver\b|resolv\.conf|/etc/hosts\b|systemd-resolved|\$ORIGIN|\bIN\s+(SOA|A|AAAA|CNAME|MX|NS|TXT|SRV)\b|^\s*(DNS|Domains)=|\b(bind9|coredns|dnsmasq|unbound)\b|cloudflare_(dns_)?(record|zone)'
    classes: [dns]
    why: a name, a zone, or which server is asked
  - paths: *configuration
    content: '(?i)-----BEGIN [A-Z ]*(CERTIFICATE|PRIVATE KEY)|\bopenssl\b|subjectAltName|keyUsage|\bca[-_](cert|file|key|path)|\bssl[._](ca|cert|key|pemfile)|\btls_(cert|key|client_ca|min_version|disable)'
    classes: [pki]
    why: a certificate, a key or whom a server trusts
  - paths: *configuration
    content: '(?i)\bmkfs\b|\bmount(\.|\s)|\blonghorn\b|\bStorageClass\b|PersistentVolume|\bfsync\b|\b(lv|vg|pv)create\b'
    classes: [storage]
    why: a file system, a mount or a replicated volume
  - paths: *configuration
    content: '^kind:\s*["'']?(StorageClass|PersistentVolume)\b|^apiVersion:\s*["'']?longhorn\.io/'
    wholeFile: true
    classes: [storage]
    why: a file that defines a storage class or a volume
  - paths: *configuration
    content: '^\s*apiVersion:|\bkubectl\b|\bk3s\b|\bhelm (install|upgrade)\b'
    classes: [kubernetes]
    why: the cluster, or what runs in it
  - paths: *configuration
    content: '(?i)argoproj\.io|\bargocd\b|kustomization|fluxcd'
    classes: [gitops]
    why: what a reconciler applies

  # What no drill could show anything about.
  - paths: [README.md, CHANGELOG.md, CONTRIBUTING.md, LICENSE, .gitignore, .swift-format, pyproject.toml, "docs/**/*.md", "Internals/*.md", Fixtures/README.md, "docs/**/*.png", "docs/**/*.svg", "docs/ci/*.yml", "docs/*.schema.json"]
    harmless: true
    why: words and pictures for people, and the settings of linters
  - paths: ["Examples/**"]
    harmless: true
    why: projects to copy from, which no row of the map names
  - paths: ["Tests/**"]
    harmless: true
    why: tests, which give no verdict that the gate counts
