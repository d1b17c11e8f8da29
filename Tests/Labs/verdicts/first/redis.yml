- hosts: all
  become: true
  gather_facts: false
  tasks:
    - name: Write each change to disk
      ansible.builtin.lineinfile: {path: /etc/redis/redis.conf, regexp: ^appendonly, line: appendonly yes}

    - name: Run Redis
      ansible.builtin.systemd: {name: redis-server, state: started}
