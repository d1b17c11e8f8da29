# yaml-language-server: $schema=profile.schema.json
# A sandbox of this repository's lab. `drillctl validate` lists each TODO that is left, and any mistake.
schema: 1
root: ../..  # Paths start at the top of the repository. A sandbox sees all of it that git does not ignore.

# What no sandbox may reach. Other addresses in these networks, such as a virtual one, are replaced in its inventory too.
production:
  inventory: hosts.ini  # After a change: drillctl init --refresh
  networks: [192.168.7.10, 192.168.7.11]
  names: [front.shop.example, store.shop.example]

# They get the addresses 10.77.0.1, .2 and so on. Names of production among their aliases lead to them,
# and the address that a machine replaces is replaced in the sandbox's copy of your files.
# Remove those that you do not drill, and run `drillctl init --refresh`.
machines:
  front: {aliases: [front.shop.example], replaces: 192.168.7.10}
  store: {aliases: [store.shop.example], replaces: 192.168.7.11}

image:
  user: deploy
  packages: [nginx-light, redis-server]  # Debian packages that your plays install. Here they are downloaded only once.

# Plays reach nothing outside the sandbox, unless you list it here.
downloads: {mirrors: "host.internal:8123"}
#   hosts: [deb.debian.org, pypi.org, files.pythonhosted.org]

ansible:
  pip: []  # Python packages that your plays need on the operator's side.
  # version: 2.17.14  # Of ansible-core. Without it the host's is used.
  config: ansible.cfg
  # requirements: requirements.yml

provision:
  - ansible:
      inventory: drills/sandbox/inventory.yml
      playbook: [site.yml]
      # vars: drills/sandbox/stand-ins.yml  # Values in place of the secrets that Ansible Vault holds.

runbook:
  path: docs/RECOVERY.md
  reading: wide  # Whatever a person would type is a step, and not only fences marked `sh`.

# The lab is healthy when all of these exit with 0. They run on the operator's side, or with `on:` on a machine.
probes:
  page: {run: "curl -fsS http://front.shop.example/ | grep Welcome"}
  redis: {on: front, run: redis-cli -h store ping | grep PONG}

# Clients write numbered records throughout a drill, and read them back at its end. Add the stores that you care about.
stores:
  carts:
    write: {on: front, run: 'redis-cli -e -h store hset carts "$1" "$(cat)"'}
    readAll: {on: front, run: redis-cli -e -h store hgetall carts | paste - -}
  disk:
    write: {on: front, run: 'mkdir -p /var/lib/ledger; cd /var/lib/ledger; cat >.new; sync .new; mv .new "$1"'}
    readAll: {on: front, run: 'cd /var/lib/ledger; grep -H "" * | sed "s/:/\t/"'}

# RECOVERY_MAP.md says which section each drill follows, and repeats the names of its cases.
drills:
  RedisIsDown:
    cases:
      - name: first case
        inject: {on: store, run: systemctl stop redis-server}
        confirm: {on: front, run: "! redis-cli -h store ping"}
