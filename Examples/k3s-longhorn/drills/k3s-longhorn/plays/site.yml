---
# README.md says which of these plays have run, and with which stand-ins.
- name: Disks and iSCSI
  ansible.builtin.import_playbook: nodes.yml
- name: Kubernetes
  ansible.builtin.import_playbook: k3s.yml
- name: Longhorn, Vault and the Vault Secrets Operator
  ansible.builtin.import_playbook: charts.yml
- name: Every image on every node
  ansible.builtin.import_playbook: images.yml
