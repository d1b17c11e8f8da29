# A cluster whose Argo CD deploys your working tree. Start it with `drillctl watch`.
schema: 4
root: ../..
base: one-node  # one-node or three-nodes

gitops:
  repositories:
    https://git.acme.test/acme/fleet: .
    https://git.acme.test/acme/links: ../links
    https://git.acme.test/acme/shop: ../shop
  roots: [bootstrap/fleet.yaml]
  vault:
    apply: [vault/iac]
  postgres:
    hosts: [db.acme.test]
    apply: [postgres/iac]

# What no sandbox may reach, whatever `downloads` lists.
production:
  networks: []
  names: ['*.acme.test']

# The lab reaches only the hosts under `downloads`. Remove any that is production's.

provision:
  - run: bash -e drills/sandbox/old-data.sh
