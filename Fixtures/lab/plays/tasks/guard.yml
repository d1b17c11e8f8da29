# Aborts a play that could reach prod, unless the command line says i_mean_prod=true, and inside a sandbox even then.
# The collection in Ansible/ describes what it checks. It must be the first pre-task of every play. The lookup makes a
# missing prod-networks.txt an error.
- name: Abort on a prod address
  recovery_drills.guard.refuse_prod:
    networks: >-
      {{ lookup('ansible.builtin.file', playbook_dir ~ '/prod-networks.txt').splitlines()
         | map('regex_replace', '#.*', '') | map('trim') | select | list }}
