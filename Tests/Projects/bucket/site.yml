- hosts: app
  become: true
  gather_facts: false
  vars:
    keeps_password: true
    kept: "{{ lookup('ansible.builtin.file', '/safe/restic-password', errors='ignore') }}"
  tasks:
    - name: Install restic
      ansible.builtin.apt: {name: restic, install_recommends: false}
    - name: Give it the repository's password, or a new one
      ansible.builtin.copy:
        content: "{{ kept or lookup('ansible.builtin.password', '/dev/null') }}"
        dest: /etc/restic-password
        mode: "0600"
        force: false
    - name: Keep a copy of the password
      ansible.builtin.fetch: {src: /etc/restic-password, dest: /safe/restic-password, flat: true}
      when: keeps_password
    - name: Install the command for the off-site repository
      ansible.builtin.copy:
        content: |
          #!/bin/sh
          export AWS_ACCESS_KEY_ID=notes AWS_SECRET_ACCESS_KEY=made-up
          exec restic --no-cache --password-file /etc/restic-password --repo s3:https://s3.example.org/copies/notes "$@"
        dest: /usr/local/bin/offsite
        mode: "0700"
    - name: Make the folder, with an old note, and the repository
      ansible.builtin.shell: mkdir /srv/notes && echo old >/srv/notes/first && offsite init
      tags: first-time
