---
# Builds the whole lab on blank machines. A second run changes nothing.
# Only what has the tag `apps` reads the policies and the charts.
- name: Keys, certificates and passwords
  ansible.builtin.import_playbook: secrets.yml
- name: Kubernetes
  ansible.builtin.import_playbook: kubernetes.yml
- name: PostgreSQL and Gitea
  ansible.builtin.import_playbook: compose.yml
- name: Argo CD and what it delivers
  ansible.builtin.import_playbook: gitops.yml
  tags: apps
- name: Vault and the apps' databases
  ansible.builtin.import_playbook: vault.yml
  tags: apps
- name: Backups
  ansible.builtin.import_playbook: backups.yml
