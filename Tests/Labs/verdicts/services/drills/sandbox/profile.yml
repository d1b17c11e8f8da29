# A sandbox of this repository's lab. `drillctl validate` lists each TODO that is left, and any mistake.
schema: 4
root: ../..  # Paths start at the top of the repository. A sandbox sees all of it that git does not ignore.

# What no sandbox may reach. An address here that is no machine's, such as a virtual one, gets a free one of the sandbox.
production:
  inventory: hosts
  networks: [192.0.2.20]
  names: []

# They get the addresses 10.77.0.1, .2 and so on. Names of production among their aliases lead to them,
# and the address that a machine replaces is replaced in the sandbox's copy of your files.
# Remove those that you do not drill, and run `drillctl init --refresh`.
machines:
  box: {replaces: 192.0.2.20}

image:
  debian: bookworm  # If you change it, change parity.yml too.
  user: root
  # Debian packages that apt finds in the sandbox. They are installed where and when a play does so.
  offers: []

# Plays reach nothing outside the sandbox, unless you list it here.
# downloads:
#   hosts: [apt, github, pypi.org, files.pythonhosted.org]

ansible:
  version: 2.19.15  # Of ansible-core. Without it the host's is used.
  pip: []  # Python packages that your plays need on the operator's side.
  config: ansible.cfg
  # requirements: requirements.yml

provision:
  - ansible:
      inventory: drills/sandbox/inventory.yml
      playbook: [site.yml]
      # vars: drills/sandbox/stand-ins.yml  # Values in place of the secrets that Ansible Vault holds.

runbook:
  path: drills/sandbox/RECOVERY.md
  reading: wide  # Whatever a person would type is a step, and not only fences marked `sh`.

# The lab is healthy when all of these exit with 0. They run on the operator's side, or with `on:` on a machine.
probes:
  beacon on box: {on: box, run: 'systemctl show --value --property=SubState beacon | grep -x running'}
  notes on box: {on: box, run: 'systemctl is-active notes'}
  port 8080 on box: {use: http, url: 'http://box:8080/', status: 200}

# Clients write numbered records to each store throughout a drill, and read them back at its end. For example:
#   uploads: {use: folder, on: box, path: /srv/uploads}
stores: {}

# RECOVERY_MAP.md says which section each drill follows, and repeats the names of its cases.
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
