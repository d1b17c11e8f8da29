# The base `one-node`: the keys that it adds to a manifest. It has the image of profile `cluster`, and runs that profile's plays
# for Kubernetes. A sandbox sees this folder as /base/one-node, and Sources/Python/gitops as /base/gitops.
# docs/guides/02-charts.md is the guide.
production: {networks: []}

machines:
  pi1: {aliases: [pi1.home], cpus: 2, memory: 4GiB}

# A bare name stands for the entry in cluster's manifest.
tools:
  - kubernetes-server
  - kubernetes-node
  - kubernetes-client
  - kubernetes-helm
  - vault
  - argocd-cli
  - coredns
  - traefik
  - opentofu
  - terraform-provider-vault
  - terraform-provider-postgresql
  - postgresql
  - conda: terraform-provider-random=3.9.0
    for: [operator]
    arm64:
      url: https://releases.hashicorp.com/{program}/{version}/{program}_{version}_linux_arm64.zip
      checksum: https://releases.hashicorp.com/{program}/{version}/{program}_{version}_SHA256SUMS
      file: plugins/registry.terraform.io/hashicorp/random/{version}/linux_arm64/{program}_v{version}
  - conda: kustomize=5.8.1
    arm64:
      url: https://github.com/kubernetes-sigs/kustomize/releases/download/kustomize/v{version}/kustomize_v{version}_linux_arm64.tar.gz
      checksum: https://github.com/kubernetes-sigs/kustomize/releases/download/kustomize/v{version}/checksums.txt

provision:
  - name: install Kubernetes, Traefik and Vault
    run: cd /base/one-node/build && ANSIBLE_CONFIG=/base/cluster/ansible.cfg ansible-playbook --inventory hosts.yml site.yml
afterBoot: {name: unseal Vault, run: bash /base/cluster/plays/scripts/unseal.sh}

operator:
  forward: ["pi1:443", "pi1:6443"]
  env:
    KUBECONFIG: /safe/kubeconfig
    VAULT_ADDR: http://pi1:8200

probes:
  vault: {use: vault.unsealed}
  applications: {name: the check of the Applications, run: /base/gitops/run check}
settle: 3m
logs: {name: the logs of failing pods, run: /base/gitops/run logs}
