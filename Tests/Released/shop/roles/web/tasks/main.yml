---
- name: Download the release
  ansible.builtin.get_url:
    url: "{{ release_url }}"
    dest: /var/www/html/index.html
    mode: "0644"

- name: Run nginx
  ansible.builtin.systemd:
    name: nginx
    enabled: true
    state: started
