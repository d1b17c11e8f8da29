# As `init` drafts it, without its comments.
schema: 4
root: ../..  # Paths start at the top of the repository. A sandbox sees all of it that git does not ignore.

production:
  inventory: hosts
  networks: [192.0.2.20]
  names: []

machines:
  box: {replaces: 192.0.2.20}

image:
  debian: bookworm  # If you change it, change parity.yml too.
  user: root
  offers: []

ansible:
  version: 2.19.15  # Of ansible-core. Without it the host's is used.
  pip: []  # Python packages that your plays need on the operator's side.
  config: ansible.cfg

provision:
  - ansible:
      inventory: drills/sandbox/inventory.yml
      playbook: [site.yml]

runbook:
  path: drills/sandbox/RECOVERY.md
  reading: wide  # Whatever a person would type is a step, and not only fences marked `sh`.

probes:
  beacon on box: {on: box, run: 'systemctl show --value --property=SubState beacon | grep -x running'}
  notes on box: {on: box, run: 'systemctl is-active notes'}
  port 8080 on box: {use: http, url: 'http://box:8080/', status: 200}

stores: {}

drills:
  PowerCut:
    cases:
      - name: 'all machines'
        inject: {use: machine.power-cut, target: all}
        confirm: {use: machine.unreachable, target: all}
  BeaconIsDown:
    cases:
      - name: killed
        # The section starts beacon on box.
        inject: {on: box, run: 'systemctl kill --signal=KILL beacon; systemctl stop beacon'}
        confirm: {on: box, run: '! systemctl show --value --property=SubState beacon | grep -x running'}
