---
- name: Keep the carts in Redis
  hosts: cache
  become: true
  roles: [cache]

- name: Serve the shop
  hosts: web
  become: true
  roles: [web]
