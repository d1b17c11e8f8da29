---
# Downloads end with the plays, and in a drill any pod may be started on any node.
- name: Give every node every image
  hosts: localhost
  connection: local
  gather_facts: false
  pre_tasks:
    - name: Refuse prod
      recovery_drills.guard.refuse_prod:
      tags: always
  tasks:
    - name: Copy those that only some nodes have
      ansible.builtin.shell: bash {{ playbook_dir }}/scripts/share-images.sh {{ groups.nodes | join(' ') }} </dev/null
      register: shared
      changed_when: shared.stdout != ''
