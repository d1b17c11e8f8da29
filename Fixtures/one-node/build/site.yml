---
# Builds the base on blank machines. Nothing of a project is in it, so all projects share one checkpoint.
- name: Keys and certificates
  ansible.builtin.import_playbook: ../../cluster/plays/secrets.yml

- name: What the base adds to the nodes
  hosts: pi1
  become: true
  gather_facts: false
  pre_tasks:
    - name: Refuse prod
      recovery_drills.guard.refuse_prod:
      tags: always
  tasks:
    - name: Install its files
      # The module `copy` takes half a second for each file.
      ansible.builtin.command: bash {{ playbook_dir }}/install.sh {{ groups.raspberries | join(' ') }}
      delegate_to: localhost
      become: false
      changed_when: true

- name: Kubernetes
  ansible.builtin.import_playbook: ../../cluster/plays/kubernetes.yml

- name: What the base adds to Kubernetes
  hosts: localhost
  gather_facts: false
  pre_tasks:
    - name: Refuse prod
      recovery_drills.guard.refuse_prod:
      tags: always
  tasks:
    - name: Wait until the nodes are Ready
      ansible.builtin.command: kubectl wait nodes {{ groups.raspberries | join(' ') }} --for=condition=Ready
      register: node
      until: node.rc == 0
      retries: 30
      delay: 1
      changed_when: false
    - name: Apply its objects
      ansible.builtin.command:
        cmd: kubectl apply --filename {{ playbook_dir }}/../../cluster/bootstrap/crds --filename -
        stdin: "{{ lookup('ansible.builtin.template', 'objects.yaml.j2') }}"
      changed_when: true
    - name: Initialise Vault, with one key share
      ansible.builtin.shell:
        cmd: umask 077 && vault operator init -key-shares=1 -key-threshold=1 -format=json >/safe/cluster-keys.json
        creates: /safe/cluster-keys.json
    - name: Unseal it
      ansible.builtin.command: bash {{ playbook_dir }}/../../cluster/plays/scripts/unseal.sh
      changed_when: true
