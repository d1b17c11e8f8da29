---
- name: Listen on the network, and write each change to disk
  ansible.builtin.blockinfile:
    path: /etc/redis/redis.conf
    block: |
      bind {{ cache_address }}
      protected-mode no
      appendonly yes
      appendfsync always
  register: cache_configuration

- name: Run Redis
  ansible.builtin.systemd:
    name: redis-server
    enabled: true
    state: "{{ 'restarted' if cache_configuration.changed else 'started' }}"
