---
- name: Install Longhorn, Vault and the Vault Secrets Operator
  hosts: localhost
  connection: local
  gather_facts: false
  pre_tasks:
    - name: Refuse prod
      recovery_drills.guard.refuse_prod:
      tags: always
  vars:
    charts:
      longhorn: >-
        longhorn longhorn --repo=https://charts.longhorn.io --version={{ longhorn_chart_version }}
        --namespace=longhorn-system --values={{ playbook_dir }}/values/longhorn.yml
      vault: >-
        vault vault --repo=https://helm.releases.hashicorp.com --version={{ vault_chart_version }}
        --namespace=tools --values={{ playbook_dir }}/values/vault.yml
      vso: >-
        vso vault-secrets-operator --repo=https://helm.releases.hashicorp.com --version={{ vso_chart_version }}
        --namespace=tools --values={{ playbook_dir }}/values/vso.yml
  tasks:
    - name: Wait until every node is Ready
      ansible.builtin.command: kubectl wait --for=condition=Ready --timeout=20s node/{{ item }}
      loop: "{{ groups.nodes }}"
      register: ready
      until: ready is succeeded
      retries: 30
      changed_when: false
    # Otherwise each node would pull them.
    - name: Give every node the images of the charts
      ansible.builtin.shell:
        cmd: |
          set -o pipefail
          helm template {{ item.value }} --skip-tests | bash {{ playbook_dir }}/scripts/share-images.sh {{ groups.nodes | join(' ') }}
        executable: /bin/bash
      loop: "{{ charts | dict2items }}"
      loop_control:
        label: "{{ item.key }}"
      register: shared
      changed_when: shared.stdout != ''
    - name: Install Longhorn
      ansible.builtin.command: helm upgrade --install {{ charts.longhorn }} --create-namespace --wait --timeout=20m
      changed_when: true
    # Longhorn makes its storage class itself, after Helm has ended.
    - name: Wait for the storage class
      ansible.builtin.command: kubectl wait --for=create storageclass/longhorn --timeout=10m
      changed_when: false
    - name: Back up each volume every night
      ansible.builtin.command: kubectl apply --namespace=longhorn-system --filename={{ playbook_dir }}/files/backups.yml
      register: applied
      changed_when: applied.stdout is search('created|configured')
    # Vault is not Ready until it is unsealed, so Helm must not wait for it.
    - name: Install Vault
      ansible.builtin.command: helm upgrade --install {{ charts.vault }} --create-namespace
      changed_when: true
    - name: Initialise, unseal and configure Vault
      ansible.builtin.command:
        cmd: bash {{ playbook_dir }}/scripts/set-up-vault.sh
        creates: /safe/ledger-token
    # Longhorn would look at its backup target only after five minutes. Until then, its job saves nothing and still succeeds.
    - name: Wait until Longhorn has reached the bucket
      ansible.builtin.shell: |
        set -eu
        target='--namespace=longhorn-system backuptargets.longhorn.io/default'
        kubectl patch $target --type=merge --patch="{\"spec\": {\"syncRequestedAt\": \"$(date -u +%FT%TZ)\"}}"
        kubectl wait $target --for='jsonpath={.status.available}=true' --timeout=5m
      changed_when: false
    - name: Install the Vault Secrets Operator
      ansible.builtin.command: helm upgrade --install {{ charts.vso }} --wait --timeout=10m
      changed_when: true
      tags: secrets-operator
    - name: Have it deliver one secret
      ansible.builtin.command: kubectl apply --namespace=tools --filename={{ playbook_dir }}/files/canary.yml
      register: applied
      changed_when: applied.stdout is search('created|configured')
      tags: secrets-operator
