# Production's inventory with the sandbox's addresses. Do not edit it: `drillctl init --refresh` writes it again.
# source-sha256: 27475c68eefa36fa729cf53de0f3a6404a8bc5287d51f8c2d159eefa272fca12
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
    port: 8000
    scans: /srv/books/scans
