---
- name: Run PostgreSQL and Gitea under Docker Compose
  hosts: postgres
  become: true
  gather_facts: false
  pre_tasks:
    - name: Refuse prod
      recovery_drills.guard.refuse_prod:
      tags: always
  tasks:
    - name: Configure Docker
      ansible.builtin.copy:
        src: docker-daemon.json
        dest: /etc/docker/daemon.json
        mode: "0644"
      notify: Restart Docker
    - name: Apply the change
      ansible.builtin.meta: flush_handlers
    - name: Start Docker
      ansible.builtin.systemd: {name: docker, state: started, enabled: true}
    - name: Build the images
      ansible.builtin.command: build-images docker postgres gitea
      register: images
      changed_when: images.stdout != ''
    - name: Install the Compose project
      ansible.builtin.copy:
        src: compose/
        dest: /srv/compose/
        mode: "0644"
      register: project
    - name: Make the containers' folders, and give them their secrets
      # The containers run as user 1000, which is pi: the runbook repairs repositories without sudo.
      ansible.builtin.shell: |
        set -eu
        for name in postgres gitea; do
          [ -d "/srv/$name" ] || install -v -d -o 1000 -g 1000 -m 700 "/srv/$name" "/srv/$name/data" "/srv/$name/secrets"
        done
        mkdir -pv /mnt/backups/postgres
        cd /etc/lab
        install -v -C -o 1000 -g 1000 -m 600 postgres.* postgres-password gitea-database-password /srv/postgres/secrets
        install -v -C -o 1000 -g 1000 -m 600 gitea.* gitea-database-password /srv/gitea/secrets
      register: folders
      changed_when: folders.stdout != ''
    - name: Start the containers
      ansible.builtin.command:
        cmd: docker-compose up --detach {{ '--force-recreate' if project is changed or folders is changed else '' }}
        chdir: /srv/compose
      register: compose
      changed_when: "'Started' in compose.stderr"
  handlers:
    - name: Restart Docker
      ansible.builtin.systemd: {name: docker, state: restarted}

- name: Seed Gitea
  hosts: localhost
  tags: apps
  gather_facts: false
  pre_tasks:
    - name: Refuse prod
      recovery_drills.guard.refuse_prod:
      tags: always
  tasks:
    - name: Make the user, and the repositories that are missing from the folders of repositories/
      ansible.builtin.command: bash {{ playbook_dir }}/scripts/seed-gitea.sh {{ playbook_dir }}/../repositories
      register: seeded
      changed_when: seeded.stdout != ''
