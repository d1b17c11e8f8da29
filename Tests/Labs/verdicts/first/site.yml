# A server as its owner would set it up, with nothing in it for a drill.
- hosts: all
  become: true
  gather_facts: false
  tasks:
    - name: Free port 53
      ansible.builtin.systemd: {name: systemd-resolved, state: stopped, enabled: false}

    - name: Install the servers
      ansible.builtin.apt:
        name: [busybox-static, docker.io, mariadb-server, postgresql, redis-server]
        install_recommends: false

    - name: Make the data, and start two containers
      ansible.builtin.shell: |
        set -e
        cd /
        runuser -u postgres -- psql -c 'CREATE USER shop' -c 'CREATE DATABASE shop OWNER shop'
        mariadb -e 'CREATE DATABASE wiki; CREATE TABLE wiki.pages AS SELECT 1 AS id'
        python3 -c 'import sqlite3; sqlite3.connect("/srv/notes.db").execute("CREATE TABLE notes (text)")'
        tar -c -C /bin busybox | docker import - busybox
        docker run -d --name pages --network host --restart always -v uploads:/www busybox /busybox httpd -f -p 8080
        docker run -d --name forgotten --network host --stop-signal KILL busybox /busybox httpd -f -p 8081

    - name: Back the shop up every night
      ansible.builtin.cron: {name: backup, user: postgres, special_time: daily, job: pg_dump shop >/var/tmp/shop.sql}

- ansible.builtin.import_playbook: redis.yml
