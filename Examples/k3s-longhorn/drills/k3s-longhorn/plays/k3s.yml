---
- name: Install k3s
  hosts: server:agents
  become: true
  # The agents need the token that the server makes.
  serial: [1, 100%]
  gather_facts: false
  pre_tasks:
    - name: Refuse prod
      recovery_drills.guard.refuse_prod:
      tags: always
  vars:
    is_server: "{{ inventory_hostname in groups.server }}"
    common:
      node-ip: "{{ address }}"
      flannel-iface: eth0
    server_settings:
      disable: [local-storage, metrics-server, servicelb, traefik]
    agent_settings:
      server: https://{{ groups.server[0] }}:6443
      token-file: /etc/rancher/k3s/token
  tasks:
    - name: Make the folder of the configuration
      ansible.builtin.file:
        path: /etc/rancher/k3s
        state: directory
        mode: "0755"
    - name: Write the configuration
      ansible.builtin.copy:
        content: "{{ common | combine(server_settings if is_server else agent_settings) | to_nice_yaml }}"
        dest: /etc/rancher/k3s/config.yaml
        mode: "0644"
    - name: Give an agent the token
      ansible.builtin.copy:
        src: /safe/k3s-token
        dest: "{{ agent_settings['token-file'] }}"
        mode: "0600"
      when: not is_server
      no_log: true
    - name: Download the installer of this release
      ansible.builtin.get_url:
        url: https://raw.githubusercontent.com/k3s-io/k3s/{{ k3s_version | urlencode }}/install.sh
        dest: /usr/local/sbin/install-k3s
        mode: "0755"
    - name: Run it, which checks k3s against the release's digests
      ansible.builtin.command:
        cmd: /usr/local/sbin/install-k3s {{ 'server' if is_server else 'agent' }}
        creates: /etc/systemd/system/{{ 'k3s' if is_server else 'k3s-agent' }}.service
      environment:
        INSTALL_K3S_VERSION: "{{ k3s_version }}"
        INSTALL_K3S_SKIP_START: "{{ 'false' if k3s_start | default(true) else 'true' }}"
    - name: Give the operator the token and the kubeconfig
      when: is_server
      no_log: true
      block:
        - name: Read them
          ansible.builtin.slurp:
            src: "{{ item.path }}"
          loop:
            - {path: /var/lib/rancher/k3s/server/token, name: k3s-token}
            - {path: /etc/rancher/k3s/k3s.yaml, name: kubeconfig}
          register: secrets
        - name: Put them into the secret store
          ansible.builtin.copy:
            content: "{{ item.content | b64decode | replace('127.0.0.1', inventory_hostname) }}"
            dest: /safe/{{ item.item.name }}
            mode: "0600"
          loop: "{{ secrets.results }}"
          delegate_to: localhost
          become: false
