---
- name: Install PostgreSQL
  hosts: postgres
  become: true
  tasks:
    - name: Packages
      ansible.builtin.apt: {name: [postgresql, borgbackup], install_recommends: false, update_cache: true}
    - name: Listen on the network
      ansible.builtin.shell:
        creates: /etc/postgresql/15/main/conf.d/home.conf
        cmd: |
          set -e
          cd /etc/postgresql/15/main
          echo "listen_addresses = '*'" >conf.d/home.conf
          echo 'host all all samenet scram-sha-256' >>pg_hba.conf
          echo 'host replication postgres samenet trust' >>pg_hba.conf
          systemctl restart postgresql@15-main

- name: The club's database and its nightly dump
  hosts: db
  become: true
  tasks:
    - name: Files
      ansible.builtin.copy: {src: "{{ item.0 }}", dest: "{{ item.1 }}", mode: "0755"}
      loop: [[schema.sql, /usr/local/share/], [dump-club, /usr/local/bin/]]
    - name: Create it
      ansible.builtin.shell:
        creates: /var/backups/club
        chdir: /
        cmd: |
          set -e
          sudo -u postgres psql -v ON_ERROR_STOP=1 <<'SQL'
          CREATE ROLE club LOGIN PASSWORD '{{ lookup("password", secrets ~ "/club-password chars=ascii_letters") }}';
          CREATE ROLE backup LOGIN;
          CREATE DATABASE club OWNER club;
          \c club
          \i /usr/local/share/schema.sql
          INSERT INTO members(name) SELECT 'Mitglied Nº ' || n FROM generate_series(1, 500) n;
          INSERT INTO payments(member, cents) SELECT n % 500 + 1, n FROM generate_series(1, 3000) n;
          SQL
          install -d -o backup /var/backups/club
          sudo -u backup dump-club
    - name: Every night
      ansible.builtin.cron: {name: dump, cron_file: dump-club, user: backup, hour: "2", minute: "30", job: /usr/local/bin/dump-club}

- name: The standby, and room for the app's backups
  hosts: nas
  become: true
  tasks:
    - name: Follow db
      ansible.builtin.shell:
        creates: /srv/borg
        chdir: /
        cmd: |
          set -e
          systemctl stop postgresql@15-main
          rm -r /var/lib/postgresql/15/main
          sudo -u postgres pg_basebackup -h db -D /var/lib/postgresql/15/main -R -c fast
          systemctl start postgresql@15-main
          useradd --create-home --home-dir /srv/borg borg
          install -d -o borg -m 700 /srv/borg/.ssh

- name: The app
  hosts: web
  become: true
  tasks:
    - name: Packages
      ansible.builtin.apt:
        name: [nginx, libnginx-mod-stream, sqlite3, borgbackup, restic, openssh-client]
        install_recommends: false
        update_cache: true
    - name: Files
      ansible.builtin.copy: {src: "{{ item.0 }}", dest: "{{ item.1 }}", mode: "{{ item.2 }}"}
      loop:
        - [album, /usr/local/bin/, "0755"]
        - [backup-album, /usr/local/bin/, "0755"]
        - [album.service, /etc/systemd/system/, "0644"]
        - [nginx.conf, /etc/nginx/, "0644"]
    - name: Folders, services and a key for the NAS
      ansible.builtin.shell:
        creates: /root/.ssh/id_ed25519
        cmd: |
          set -e
          echo 'd /run/album 0755 www-data www-data' >/etc/tmpfiles.d/album.conf
          systemd-tmpfiles --create album.conf
          install -d -o www-data -g www-data /srv/album /srv/album/db /srv/album/photos
          install -d /var/backups/album
          systemctl enable --now album
          systemctl restart nginx
          ssh-keygen -q -t ed25519 -N '' -f /root/.ssh/id_ed25519
          ssh-keyscan nas >/root/.ssh/known_hosts
    - name: Read that key
      ansible.builtin.slurp: {src: /root/.ssh/id_ed25519.pub}
      register: key
    - name: Let it in
      ansible.builtin.copy: {content: "{{ key.content | b64decode }}", dest: /srv/borg/.ssh/authorized_keys, owner: borg, mode: "0600"}
      delegate_to: nas
    - name: Forty old photos, the full backup, and five photos that were deleted after it
      tags: first-time
      ansible.builtin.shell:
        creates: /root/borg-key
        cmd: |
          set -e
          for n in $(seq 40); do curl -fsS --retry 5 -X PUT -d "holiday $n" http://app/photos/old-$n; done
          backup-album full
          for n in $(seq 5); do curl -fsS -X DELETE http://app/photos/old-$n; done
          BORG_PASSPHRASE= borg init --encryption keyfile borg@nas:album
          borg key export borg@nas:album /root/borg-key
    - name: Keep a copy of borg's key elsewhere
      tags: first-time
      ansible.builtin.fetch: {src: /root/borg-key, dest: "{{ secrets }}/borg-key", flat: true}
