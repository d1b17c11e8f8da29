---
- name: Prepare the nodes
  hosts: nodes
  become: true
  gather_facts: false
  pre_tasks:
    - name: Refuse prod
      recovery_drills.guard.refuse_prod:
      tags: always
  tasks:
    - name: Format Longhorn's disk
      ansible.builtin.shell: blkid --probe {{ longhorn_device | quote }} || mkfs.ext4 {{ longhorn_device | quote }}
      register: formatted
      changed_when: "'Creating filesystem' in formatted.stdout"
    # Longhorn acknowledges a write without flushing it. Without `sync`, a power cut of all nodes can corrupt a volume.
    - name: Mount it at boot
      ansible.builtin.lineinfile:
        path: /etc/fstab
        regexp: " /mnt/longhorn "
        line: "{{ longhorn_device }} /mnt/longhorn ext4 defaults,sync 0 0"
    - name: Load the iSCSI module at boot
      ansible.builtin.copy:
        content: "iscsi_tcp\n"
        dest: /etc/modules-load.d/longhorn.conf
        mode: "0644"
      notify: Load the modules
    - name: Mount the disk
      ansible.builtin.systemd:
        name: mnt-longhorn.mount
        state: started
        daemon_reload: true
    - name: Start iscsid
      ansible.builtin.systemd:
        name: iscsid
        enabled: true
        state: started
  handlers:
    - name: Load the modules
      ansible.builtin.systemd:
        name: systemd-modules-load
        state: restarted
