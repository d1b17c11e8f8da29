---
- name: Install nginx
  ansible.builtin.package:
    name: nginx-light
    update_cache: true

- name: Download the release
  ansible.builtin.get_url:
    url: "{{ release_url }}"
    dest: /var/www/html/index.html
    mode: "0644"

- name: Wait for Redis
  ansible.builtin.wait_for:
    host: "{{ cache_address }}"
    port: 6379

- name: Run nginx
  ansible.builtin.systemd:
    name: nginx
    enabled: true
    state: started
