- hosts: servers
  become: true
  gather_facts: false
  vars:
    gitea_version: 1.25.4
  tasks:
    - name: Install the servers
      ansible.builtin.apt: {name: [git, apache2, libapache2-mod-php, php-cli, php-mysql, mariadb-server], install_recommends: false}
    - name: Install PostfixAdmin
      ansible.builtin.apt: {name: postfixadmin, install_recommends: false}
    - name: Add Gitea's user
      ansible.builtin.user: {name: git, system: true, home: /var/lib/gitea}
    - name: Download Gitea
      ansible.builtin.get_url:
        url: http://host.internal:8471/gitea-{{ gitea_version }}
        dest: /opt/gitea-{{ gitea_version }}
        mode: "0755"
      tags: download
    - name: Configure Gitea
      ansible.builtin.template: {src: "{{ item | basename }}", dest: "{{ item }}", mode: "0644"}
      loop: [/etc/gitea.ini, /etc/systemd/system/gitea.service]
      notify: Restart gitea
    - name: Configure PostfixAdmin
      ansible.builtin.copy: {src: config.local.php, dest: /etc/postfixadmin/, mode: "0644"}
      notify: Restart apache2
    - name: Restart what has changed
      ansible.builtin.meta: flush_handlers
    - name: Give each app some old data
      ansible.builtin.script: {cmd: files/fill, creates: /etc/filled}
  handlers:
    - name: Restart gitea
      ansible.builtin.systemd: {name: gitea, state: restarted, enabled: true, daemon_reload: true}
    - name: Restart apache2
      ansible.builtin.systemd: {name: apache2, state: restarted}
