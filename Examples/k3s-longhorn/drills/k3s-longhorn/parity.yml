# How this profile represents each part of prod. Only the `observe` of the nodes has run.
components:
  - component: nodes
    prod: three arm64 Raspberry Pis, each with a second disk
    kind: substitution
    here: {name: three Debian VMs, version: "12", observe: cut -d. -f1 /etc/debian_version}
    reason: drills run on one host
    cannotShow: [faults of the Pis' hardware, how long things take on a Pi]
    changeClasses: [ansible]
  - component: k3s
    prod: v1.34.3+k3s1
    kind: same
    here: {name: k3s, version: v1.34.3+k3s1, observe: "k3s --version | awk 'NR == 1 { print $3 }'"}
  - component: Longhorn
    prod: v1.10.1
    kind: same
    here:
      name: Longhorn
      version: v1.10.1
      observe: k3s kubectl -n longhorn-system get settings.longhorn.io current-longhorn-version -o 'jsonpath={.value}'
      on: [pi1]
  - component: Vault
    prod: 1.20.4, standalone, with one key share, behind TLS
    kind: substitution
    here:
      name: Vault without TLS, on Raft storage
      version: 1.20.4
      observe: k3s kubectl -n tools get pod vault-0 -o 'jsonpath={.spec.containers[0].image}' | cut -d':' -f2
      on: [pi1]
    reason: the example has no certificate authority and no ingress, and the storage `file` does not flush its writes
    cannotShow: [expired or untrusted certificates, what the storage `file` loses in a power cut]
    changeClasses: [pki]
  - component: Vault Secrets Operator
    prod: 1.1.0
    kind: same
    here:
      name: Vault Secrets Operator
      version: 1.1.0
      observe: k3s kubectl -n tools get deployments -o yaml | sed -n 's|.*image. hashicorp/vault-secrets-operator:||p'
      on: [pi1]
