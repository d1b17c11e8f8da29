# As `init` drafts it, without its comments.
schema: 4
root: ../..  # Paths start at the top of the repository. A sandbox sees all of it that git does not ignore.

production:
  inventory: hosts.ini
  networks: [198.51.100.61]
  names: []

machines:
  club: {replaces: 198.51.100.61}

image:
  debian: bookworm  # If you change it, change parity.yml too.
  user: ops
  offers: [jq, postgresql, python3-packaging, python3-setuptools, python3-venv, sqlite3]

downloads:
  mirrors: ["host.internal:8471"]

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
  postgresql@15-main on club: {on: club, run: 'systemctl is-active postgresql@15-main'}
  synapse on club: {on: club, run: 'systemctl is-active synapse'}
  tryton on club: {on: club, run: 'systemctl is-active tryton'}
  wagtail on club: {on: club, run: 'systemctl is-active wagtail'}
  port 5432 on club: {on: club, run: 'ss -Hltn sport = :5432 | grep LISTEN'}
  port 8000 on club: {run: 'status=$(curl -ksSL -m 10 -o /dev/null -w %{http_code} http://club:8000/); echo "status $status"; test "$status" = 405'}
  port 8008 on club: {run: 'status=$(curl -ksSL -m 10 -o /dev/null -w %{http_code} http://club:8008/); echo "status $status"; test "$status" = 200'}
  port 8080 on club: {run: 'status=$(curl -ksSL -m 10 -o /dev/null -w %{http_code} http://club:8080/); echo "status $status"; test "$status" = 200'}

stores:
  erp: {use: postgres, on: club, database: erp}
  homeserver-db: {use: sqlite, on: club, path: /var/lib/synapse/homeserver.db}
  site-db: {use: sqlite, on: club, path: /var/lib/wagtail/site.db}

drills:
  PowerCut:
    cases:
      - name: 'all machines'
        inject: {use: machine.power-cut, target: all}
        confirm: {use: machine.unreachable, target: all}
  PostgresqlIsDown:
    cases:
      - name: killed
        # The section starts postgresql@15-main on club.
        inject: {on: club, run: 'systemctl kill --signal=KILL postgresql@15-main; systemctl stop postgresql@15-main'}
        confirm: {on: club, run: '! systemctl is-active postgresql@15-main'}
