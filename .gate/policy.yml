# What the gate takes. Read from the base; a change of it is a person's to decide (docs/guides/07-gate.md).

# A verdict older than this does not count: two first Sundays are up to 35 days apart, and a game day may be a few days late.
maxAgeDays: 40

# What must have passed beside the drills, for a change of a profile's own files (docs/reference/gate.md). DNS is only ever planned.
checks:
  cluster:
    ansible: [Apply, Parity, Idempotence]
    kubernetes: [Apply, Parity, Canary]
    gitops: [Apply, Parity, Canary]
    vault: [Apply, Canary, Plan]
    postgres: [Apply, Canary, Plan]
    pki: [Apply, Idempotence]
    dns: [Plan]

# Stand-ins that count for a class all the same. Everything else that Fixtures/<profile>/parity.yml says stands in for a
# class does not count for it: `cluster` has no Longhorn, so no change of class storage can be promoted.
grants:
  # Vault and Gitea are the real ones and need no grant.
  - component: nodes
    standIn: three Debian machines
    classes: [ansible]
    reason: >-
      The same Debian, systemd, SSH and Ansible. SD cards and arm64 packages are not shown, nor on containers the kernel's part.
    owner: the lab's operator
    expires: 2027-02-28
  - component: k3s
    standIn: upstream Kubernetes under systemd, with etcd, containerd and CoreDNS
    classes: [kubernetes]
    reason: >-
      The Kubernetes version inside prod's k3s, so objects and charts behave alike. It shows nothing of an upgrade of k3s
      itself, of Flannel or of resource limits.
    owner: the lab's operator
    expires: 2027-02-28
  - component: Vault Secrets Operator
    standIn: Vault Agent
    classes: [vault, kubernetes]
    reason: >-
      The same Kubernetes login, policies and leased credentials. The operator's own custom resources are not shown.
    owner: the lab's operator
    expires: 2027-02-28
  - component: ArgoCD app-of-apps
    standIn: Argo CD's controller and repository server, in one pod
    classes: [gitops]
    reason: >-
      Argo CD's own rendering, sync, prune and self-heal. Its web server and Image Updater are not shown.
    owner: the lab's operator
    expires: 2027-02-28
  - component: the apps
    standIn: one app like the ERP
    classes: [gitops]
    reason: >-
      What is delivered here is what the change edits. The grant does not extend to prod's other apps, which are not here.
    owner: the lab's operator
    expires: 2027-02-28
  - component: PostgreSQL
    standIn: PostgreSQL, conda-forge's build under Docker Compose
    classes: [postgres]
    reason: >-
      The same server under the same Compose, in prod's probable version, but not in the official image. An upgrade is not shown.
    owner: the lab's operator
    expires: 2027-02-28
  - component: step-ca
    classes: [pki]
    reason: >-
      Real certificates and authorities, which every client verifies; what expires or is replaced breaks as in prod. ACME and
      step-ca's own renewal are not shown.
    owner: the lab's operator
    expires: 2027-02-28
  - component: DNS and mail
    classes: [dns]
    reason: >-
      DNS is never applied outside prod. A real plan against a throwaway zone shows which records a change deletes and which
      zones it reaches, not whether mail arrives afterwards.
    owner: the lab's operator
    expires: 2027-02-28
