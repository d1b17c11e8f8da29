- hosts: all
  become: true
  gather_facts: false
  tasks:
    - name: Install MariaDB
      ansible.builtin.apt: {name: mariadb-server, install_recommends: false}
    - name: Allow replication, and make the replica read-only
      ansible.builtin.shell: |
        printf '[mysqld]\nbind_address=0.0.0.0\nlog_bin\nserver_id={{ number }}\nread_only={{ number - 1 }}\n' >/etc/mysql/mariadb.conf.d/90-pair.cnf
        systemctl restart mariadb
    - name: Follow the primary
      when: number == 2
      ansible.builtin.command: mariadb -e "CHANGE MASTER TO MASTER_HOST='db', MASTER_USER='follower', MASTER_PASSWORD='made-up', MASTER_CONNECT_RETRY=1; START SLAVE"

- hosts: db
  become: true
  gather_facts: false
  tasks:
    - name: Make the database
      tags: schema
      ansible.builtin.command: mariadb -e 'CREATE DATABASE IF NOT EXISTS pages'
    - name: Fill it
      ansible.builtin.command: mariadb -e "GRANT REPLICATION SLAVE ON *.* TO follower IDENTIFIED BY 'made-up'; CREATE TABLE pages.titles SELECT 1 AS id"
    - name: Give root a key
      ansible.builtin.user: {name: root, generate_ssh_key: true, ssh_key_type: ed25519}
    - name: Send a dump to a server that someone else runs
      ansible.builtin.cron:
        name: dump
        hour: "3"
        minute: "0"
        job: mariadb-dump pages >/var/backups/pages.sql && scp /var/backups/pages.sql keeper@copies.example.org:pages.sql
    - name: Install Redis
      ansible.builtin.apt: {name: redis-server}
    - name: Allow only a named user, and store one note
      ansible.builtin.shell: |
        set -e
        printf 'user default off\nuser keeper on >{{ notes_password }} ~* +@all\n' >/etc/redis/people.acl
        echo 'aclfile /etc/redis/people.acl' >>/etc/redis/redis.conf
        systemctl restart redis-server
        printf 'set note hello\nsave\n' | redis-cli --user keeper --pass {{ notes_password }}
    - name: Free port 53
      ansible.builtin.systemd: {name: systemd-resolved, state: stopped, enabled: false}
    - name: Install the other servers
      ansible.builtin.apt: {name: [busybox-static, docker.io, postgresql], install_recommends: false}
    - name: Make their data, and start two containers
      ansible.builtin.shell: |
        set -e
        cd /
        runuser -u postgres -- psql -c 'CREATE USER shop' -c 'CREATE DATABASE shop OWNER shop'
        python3 -c 'import sqlite3; sqlite3.connect("/srv/feeds.db").execute("CREATE TABLE feeds AS SELECT 1")'
        tar -c -C /bin busybox | docker import - busybox
        docker run -d --name files --network host --restart always -v uploads:/www busybox /busybox httpd -f -p 8080
        docker run -d --name forgotten --network host --stop-signal KILL busybox /busybox httpd -f -p 8081
    - name: Back the shop up every night
      ansible.builtin.cron: {name: backup, user: postgres, special_time: daily, job: pg_dump shop >/var/tmp/shop.sql}
