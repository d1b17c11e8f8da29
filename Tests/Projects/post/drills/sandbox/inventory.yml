# Production's inventory with the sandbox's addresses. Do not edit it: `drillctl init --refresh` writes it again.
# source-sha256: 0c6a9f9c9943cde94c6ed85931545f5458cb1c0ea0015272fb7af05c507181bb
all:
  children:
    ungrouped:
      hosts:
        post:
          ansible_host: 10.77.0.1
          ansible_user: admin
          ansible_port: 22
