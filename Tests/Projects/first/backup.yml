- hosts: db
  become: true
  gather_facts: false
  tasks:
    - name: Pack a fresh snapshot
      ansible.builtin.shell: redis-cli -e --user keeper --pass {{ notes_password }} save && tar -C /var/lib/redis -cf /var/backups/notes.tar dump.rdb
