# Production's inventory with the sandbox's addresses. Do not edit it: `drillctl init --refresh` writes it again.
# source-sha256: b4f9f802f2984d341976d7d58cf5f636d84e130855ed74b64a2dd3b24bca6a14
all:
  children:
    servers:
      hosts:
        office:
          ansible_host: 10.77.0.1
          ansible_user: ops
          ansible_port: 22
    ungrouped: {}
  vars:
    backup_password: first-one
    scans: /srv/books/scans
