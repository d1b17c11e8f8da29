# Which classes of change a file belongs to. Every rule that matches counts, and a file that none matches is refused.
# A change needs the drills that RECOVERY_MAP.md lists for its classes; a class without a drill is refused.
rules:
  - paths: [".gate/**", RECOVERY_MAP.md, "drills/*/profile.yml", "drills/*/parity.yml"]
    classes: [recovery]
    decided: true
    why: what the gate decides by, and what a drill must show
  - paths: ['drills/**', docs/RECOVERY.md]
    classes: [recovery]
    why: the runbook and its drills
  - paths: &lab [ansible.cfg, 'group_vars/**', hosts.ini, 'roles/**', site.yml]
    classes: [ansible]
    why: what builds the lab
  - paths: *lab
    content: '(?i)capabilities\s*=|\b(vault|bao) (policy|auth|secrets|write|operator)\b|sys/(policies|auth|mounts|seal)'
    classes: [vault]
    why: a Vault policy, login, engine or seal
  - paths: *lab
    content: '(?i)\bpg_hba\b|\b(alter|create|drop)\s+(table|database|role|schema)\b|\bpostgresql_(db|user|privs)\b'
    classes: [postgres]
    why: who may log in to the database, or its schema
  - paths: *lab
    content: '(?i)\bmkfs\b|\blonghorn\b|\bStorageClass\b|PersistentVolume|\b(lv|vg|pv)create\b'
    classes: [storage]
    why: a file system or a volume
  - paths: *lab
    content: '^\s*apiVersion:|\bkubectl\b|\bk3s\b|\bhelm (install|upgrade)\b'
    classes: [kubernetes]
    why: the cluster, or what runs in it
  - paths: *lab
    content: '(?i)argoproj\.io|\bargocd\b|kustomization|fluxcd'
    classes: [gitops]
    why: what a reconciler applies
  - paths: *lab
    content: '(?i)\bnameserver\b|resolv\.conf|\bIN\s+(SOA|A|AAAA|CNAME|MX|NS|TXT)\b|cloudflare_(dns_)?(record|zone)'
    classes: [dns]
    why: a name, a zone, or which server is asked
  - paths: *lab
    content: '(?i)-----BEGIN [A-Z ]*(CERTIFICATE|PRIVATE KEY)|\bopenssl\b|subjectAltName'
    classes: [pki]
    why: a certificate or a key
  - paths: [.gitignore, LICENSE, 'LICENSE.*', '**/*.md', 'docs/**', evidence/.gitignore]
    harmless: true
    why: words for people
