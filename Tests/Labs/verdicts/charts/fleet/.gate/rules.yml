# Which classes of change a file belongs to. Every rule that matches counts, and a file that none matches is refused.
# A change needs the drills that RECOVERY_MAP.md lists for its classes, and the checks of policy.yml.
# Whatever these rules say, a file that verdicts are bound to is not harmless, and a person approves each change of what
# judges changes: the CI's workflows, the manifest, human.yml, and the scripts of probes, stores and faults.
# The files of a clone that the profile seeds are called clones/NAME/PATH here, and need a rule too.
rules:
  - paths: [".gate/**", ".gitea/**", ".github/**", RECOVERY_MAP.md, "drills/*/profile.yml", "drills/*/parity.yml"]
    classes: [recovery]
    decided: true
    why: the gate's configuration and the drills' checks
  - paths: ['drills/**', drills/sandbox/RECOVERY.md]
    classes: [recovery]
    why: the runbook and its drills
  - paths: &lab ['argocd/**', 'bootstrap/**', 'clones/**', 'postgres/**', 'vault/**']
    classes: [gitops]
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
  - paths: *lab
    content: '^path\s+"[^"]*"\s*\{'
    wholeFile: true
    classes: [vault]
    why: a file with a Vault policy
  - paths: *lab
    content: '^kind:\W*(StorageClass|PersistentVolume)\b|^apiVersion:\W*longhorn\.io/'
    wholeFile: true
    classes: [storage]
    why: a file that defines a storage class or a volume
  - paths: *lab
    content: '^apiVersion:'
    wholeFile: true
    classes: [kubernetes]
    why: a file of Kubernetes objects
  - paths: *lab
    content: '^apiVersion:.*(argoproj|fluxcd|kustomize\.config\.k8s)\.io/'
    wholeFile: true
    classes: [gitops]
    why: a file that a reconciler follows
  - paths: *lab
    content: '^\$(ORIGIN|TTL)\b'
    wholeFile: true
    classes: [dns]
    why: a zone file
  - paths: *lab
    content: '^-----BEGIN [A-Z ]*(CERTIFICATE|PRIVATE KEY)'
    wholeFile: true
    classes: [pki]
    why: a file with a certificate or a key
  - paths: [.gitignore, LICENSE, 'LICENSE.*', '**/*.md', 'docs/**', evidence/.gitignore]
    harmless: true
    why: documentation
