---
- name: Install Redis
  ansible.builtin.package:
    name: redis-server
    update_cache: true

- name: Listen on the network, and write each change to disk
  ansible.builtin.blockinfile:
    path: /etc/redis/redis.conf
    block: |
      bind {{ ansible_default_ipv4.address }}
      protected-mode no
      appendonly yes
      appendfsync always
  register: cache_configuration

- name: Run Redis
  ansible.builtin.systemd:
    name: redis-server
    enabled: true
    state: "{{ 'restarted' if cache_configuration.changed else 'started' }}"

- name: Back Redis up every night
  ansible.builtin.cron:
    name: backup
    special_time: daily
    job: cd /var/lib/redis && cp -a appendonlydir /var/backups/
