---
- name: Name the machines
  hosts: all
  become: true
  gather_facts: false
  tasks:
    - name: Set the host name
      ansible.builtin.hostname:
        name: "{{ inventory_hostname_short }}"

- name: Keep the carts in Redis
  hosts: cache
  become: true
  roles: [cache]

- name: Serve the shop
  hosts: web
  become: true
  roles: [web]
