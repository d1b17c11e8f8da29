- hosts: db
  become: true
  gather_facts: false
  tasks:
    - name: Put the snapshot back
      ansible.builtin.shell: |
        set -e
        systemctl stop redis-server
        tar -C /var/lib/redis -xf /var/backups/notes.tar
        systemctl start redis-server
        redis-cli -e --user keeper --pass {{ notes_password }} ping
