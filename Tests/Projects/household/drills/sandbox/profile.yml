# As `init` drafts it, without its comments.
schema: 4
root: ../..  # Paths start at the top of the repository. A sandbox sees all of it that git does not ignore.

production:
  inventory: hosts.ini
  networks: [198.51.100.61]
  names: []

machines:
  home: {replaces: 198.51.100.61}

image:
  debian: bookworm  # If you change it, change parity.yml too.
  user: ops
  offers: [dnsmasq-base, git, jq, libpq5, libxslt1.1, libz3-4, nftables, postgresql-15, postgresql-common, python3-packaging, python3-setuptools, python3-venv, redis-server, sqlite3]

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
  gitea on home: {on: home, run: 'systemctl is-active gitea'}
  names on home: {on: home, run: 'systemctl is-active names'}
  postgresql@13-main on home: {on: home, run: 'systemctl is-active postgresql@13-main'}
  radicale on home: {on: home, run: 'systemctl is-active radicale'}
  redis-server on home: {on: home, run: 'systemctl is-active redis-server'}
  port 3000 on home: {run: 'status=$(curl -ksSL -m 10 -o /dev/null -w %{http_code} http://home:3000/); echo "status $status"; test "$status" = 200'}
  port 5232 on home: {run: 'status=$(curl -ksSL -m 10 -o /dev/null -w %{http_code} http://home:5232/); echo "status $status"; test "$status" = 200'}
  port 53 on home: {on: home, run: 'ss -Hltn sport = :53 | grep LISTEN'}
  port 5432 on home: {on: home, run: 'ss -Hltn sport = :5432 | grep LISTEN'}
  port 6379 on home: {on: home, run: 'ss -Hltn sport = :6379 | grep LISTEN'}

stores:
  meters: {use: postgres, on: home, database: meters}
  forge-db: {use: sqlite, on: home, path: /var/lib/gitea/data/forge.db}
  redis: {use: redis, on: home}

drills:
  PowerCut:
    cases:
      - name: 'all machines'
        inject: {use: machine.power-cut, target: all}
        confirm: {use: machine.unreachable, target: all}
  GiteaIsDown:
    cases:
      - name: killed
        # The section starts gitea on home.
        inject: {on: home, run: 'systemctl kill --signal=KILL gitea; systemctl stop gitea'}
        confirm: {on: home, run: '! systemctl is-active gitea'}
