# A lab that is saved after its first step; test_saved_steps.py edits its files.
schema: 4
root: ../..
production: {networks: [192.0.2.1]}
machines:
  box: {memory: 512MiB}
# The tutorial's user, so that both have one image.
image: {user: deploy}
provision:
  - ansible: {playbook: base.yml, inventory: hosts.ini}
    reads: base
  - run: ssh box sudo tee /srv/policy <policies/app.hcl
probes:
  files: {on: box, run: test -s /srv/policy -a -s /srv/base/motd}
