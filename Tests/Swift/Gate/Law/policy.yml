# What the gate takes. Read from the base; a change of it is a person's to decide (docs/guides/07-gate.md).

# A verdict older than this does not count: the monthly game day, and a few days to be late.
maxAgeDays: 35

# Stand-ins that count for a class all the same. Everything else that Fixtures/<profile>/parity.yml says stands in for a
# class does not count for it: GlusterFS is not Longhorn, and nothing here is Kubernetes, ArgoCD or Gitea.
grants:
  - component: Vault
    standIn: OpenBao
    classes: [vault]
    reason: >-
      The same raft, Shamir seal, policies, leases and API, forked from Vault 1.14; the runbook's commands are Vault's own.
      It shows nothing of an upgrade of Vault itself.
    owner: the lab's operator
    expires: 2027-02-28
  - component: Vault Secrets Operator
    classes: [vault]
    reason: >-
      The drills of this class show that Vault comes back with its data, and an app's leased password with it. How the
      operator brings secrets into pods is of class kubernetes, for which nothing is granted.
    owner: the lab's operator
    expires: 2027-02-28
  - component: PostgreSQL
    standIn: PostgreSQL, Debian's package under systemd
    classes: [postgres]
    reason: >-
      The same server, its access, its log and its copies; what is not shown is Docker's part and its volumes.
    owner: the lab's operator
    expires: 2027-02-28
  - component: nodes
    standIn: three QEMU machines
    classes: [ansible]
    reason: >-
      The same Debian, systemd, SSH and Ansible; plays here name no architecture. SD cards and arm64 packages are not shown.
    owner: the lab's operator
    expires: 2027-02-28
