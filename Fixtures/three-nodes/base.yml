# The base `three-nodes`: what it has in place of the keys of ../one-node/base.yml. The control plane, Argo CD, Traefik and Vault
# stay on pi1, and PostgreSQL moves to pi2. Pods run on all three.
machines:
  pi1: {aliases: [pi1.home], cpus: 2, memory: 4GiB}
  pi2: {aliases: [pi2.home], cpus: 2, memory: 2GiB}
  pi3: {aliases: [pi3.home], cpus: 2, memory: 2GiB}

provision:
  - name: install Kubernetes, Traefik and Vault
    run: cd /base/one-node/build && ANSIBLE_CONFIG=/base/cluster/ansible.cfg ansible-playbook -i hosts.yml -i workers.yml site.yml

probes:
  the three nodes: {use: kubernetes.nodes-ready}
  vault: {use: vault.unsealed}
  applications: {name: the check of the Applications, run: /base/gitops/run check}
