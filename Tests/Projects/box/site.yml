- name: An app that the drills can make misbehave
  hosts: all
  become: true
  gather_facts: false
  vars_files: [settings.yml]
  tasks:
    - name: Install the app, the runbook's scripts and the pages
      ansible.builtin.copy:
        src: "{{ item }}"
        dest: /opt/
        mode: "0755"
      loop: [app.py, scripts, docs]
    - name: Install its unit
      ansible.builtin.copy:
        dest: /etc/systemd/system/app.service
        mode: "0644"
        content: |
          [Unit]
          StartLimitIntervalSec=0
          [Service]
          ExecStart=/usr/bin/python3 -IS /opt/app.py {{ lifetime }}
          Restart=always
          StateDirectory=letters
          MemoryMax={{ most }}
          [Install]
          WantedBy=multi-user.target
      register: unit
    - name: Start it
      ansible.builtin.systemd:
        name: app
        enabled: true
        daemon_reload: true
        state: "{{ 'restarted' if unit.changed else 'started' }}"
