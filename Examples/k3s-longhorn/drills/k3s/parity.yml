# How this profile represents each part of prod.
components:
  - component: nodes
    prod: three arm64 Raspberry Pis
    kind: substitution
    here: {name: three Debian machines, version: "12", observe: cut -d. -f1 /etc/debian_version}
    reason: drills run on one host
    cannotShow: [faults of the Pis' hardware, how long things take on a Pi]
    changeClasses: [ansible]
  - component: k3s
    prod: v1.34.3+k3s1
    kind: same
    here: {name: k3s, version: v1.34.3+k3s1, observe: "k3s --version | awk 'NR == 1 { print $3 }'"}
  - component: Longhorn
    prod: v1.10.1
    kind: absence
    reason: only a VM can mount its volumes; profile k3s-longhorn has it
    cannotShow: [what Longhorn does when its objects are older than its volumes]
    changeClasses: [storage]
