# How the built-in base differs from production. Every verdict repeats this.
components:
  - component: cluster
    prod: your nodes, their Kubernetes distribution and their CNI
    kind: substitution
    here:
      name: Debian with upstream Kubernetes
      version: v1.34.3
      observe: kubelet --version | grep -Eo 'v[0-9.]+'
    reason: these nodes start in seconds
    cannotShow:
      - the loss of a node on the base one-node, labels of nodes and network policies
      - resource limits on a host without cgroup controllers
      - a tag that has moved in its registry
  - component: storage
    prod: your storage classes
    kind: substitution
    here: {name: a folder for each claim, version: enabled, observe: systemctl is-enabled provisioner}
    reason: replicated storage needs several nodes and a kernel
    cannotShow: [replicas, snapshots, a full volume]
    changeClasses: [storage]
  - component: ingress
    prod: your ingress controller, load balancer and certificates
    kind: substitution
    here:
      name: Traefik on pi1's address
      version: 3.7.1
      observe: traefik version | sed -n 's/^Version:[[:space:]]*v\{0,1\}//p'
    reason: a sandbox has no address in your network, and gets no public certificate
    cannotShow: [certificates, annotations of other controllers, what the middlewares in stand-ins.yml do]
    changeClasses: [pki]
  - component: Argo CD
    prod: your Argo CD and its settings
    kind: substitution
    here:
      name: Argo CD's controllers
      version: 3.4.3
      observe: argocd version --client --short | grep -Eo '[0-9]+[.][0-9]+[.][0-9]+'
    reason: the base deploys everything else with them
    cannotShow:
      - plugins
      - your own health checks
      - misspelt fields of an Application
      - webhooks, and the three minutes that it may take to notice a push once a section has ended
  - component: Vault
    prod: your secret store and its values
    kind: substitution
    here:
      name: Vault with made-up values
      version: 1.21.4
      observe: vault version | sed -E 's/^Vault v?([0-9.]+).*/\1/'
    reason: no secret of production enters a sandbox
    cannotShow: [whether production has the values, the operators of the kinds in stand-ins.yml]
  - component: skipped Applications
    prod: those under `gitops.skip` in profile.yml
    kind: absence
    reason: they replace a part of the base, or act on the world
    cannotShow: [any change to them]
