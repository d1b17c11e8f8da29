- hosts: servers
  become: true
  gather_facts: false
  vars:
    database: erp
    migrator: erp
  tasks:
    - name: Install the packages
      ansible.builtin.apt: {name: [postgresql, python3-psycopg2], install_recommends: false}
    - name: Add the app's users
      ansible.builtin.user: {name: "{{ item }}", system: true, create_home: false}
      loop: [erp, writer]
    - name: Copy the migrations
      ansible.builtin.copy: {src: migrations, dest: /opt/erp/, mode: "0644"}
    - name: Migrate
      ansible.builtin.script: files/migrate {{ database }} {{ migrator }}
      register: migrated
      changed_when: "'applied' in migrated.stdout"
    - name: Install the app
      ansible.builtin.template: {src: "{{ item | basename }}", dest: "{{ item }}", mode: "0644"}
      loop: [/opt/erp/app.py, /etc/systemd/system/erp.service]
      notify: Restart the app
  handlers:
    - name: Restart the app
      ansible.builtin.systemd: {name: erp, state: restarted, enabled: true, daemon_reload: true}
