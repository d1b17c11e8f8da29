# As `init` drafts it, but with the host's Ansible and a shorter `settle`.
schema: 4
root: ../..

production:
  inventory: hosts.ini
  networks: [198.51.100.51]
  names: []

machines:
  office: {replaces: 198.51.100.51}

image:
  debian: bookworm
  user: ops
  offers: [cron, nginx, postgresql, python3-psycopg2]

provision:
  - ansible:
      inventory: drills/sandbox/inventory.yml
      playbook: [site.yml]

runbook:
  path: RECOVERY.md
  reading: wide

settle: 30s
probes:
  books on office: {on: office, run: 'systemctl is-active books'}
  nginx on office: {on: office, run: 'systemctl is-active nginx'}
  postgresql@15-main on office: {on: office, run: 'systemctl is-active postgresql@15-main'}
  port 5432 on office: {on: office, run: 'ss -Hltn sport = :5432 | grep LISTEN'}
  port 80 on office: {run: 'status=$(curl -ksSL -m 10 -o /dev/null -w %{http_code} http://office:80/); echo "status $status"; test "$status" = 200'}
  office/admin/: {run: 'status=$(curl -ksSL -m 10 -o /dev/null -w %{http_code} http://office:80/admin/); echo "status $status"; test "$status" = 401'}
  port 8000 on office: {on: office, run: 'status=$(curl -ksSL -m 10 -o /dev/null -w %{http_code} http://localhost:8000/); echo "status $status"; test "$status" = 200'}

stores:
  books: {use: postgres, on: office, database: books}

drills:
  PowerCut:
    cases:
      - name: 'all machines'
        inject: {use: machine.power-cut, target: all}
        confirm: {use: machine.unreachable, target: all}
  RestoreTheBooks:
    cases:
      - name: 'data deleted'
        backup: {on: office, run: 'runuser -l root -s /bin/sh -c ''/usr/local/bin/backup-books'''}
        inject:
          - {use: data.delete, kind: postgres, on: office, database: books}
          - {on: office, run: 'systemctl stop books; find /srv/books -mindepth 1 -delete'}
        confirm: {on: office, run: 'test -z "$(find /srv/books -type f -size +0 2>/dev/null)"'}
        allowedLoss: [books]
  RealBackup:
    stepTimeout: 5m
    cases:
      - name: last night
        realBackups:
          books.sql.gz: {newest: books-*.sql.gz, maxAge: 26h}
          scans: {newest: scans, maxAge: 26h}
        inject: {use: data.delete, kind: postgres, on: office, database: books}
        expect: {on: office, run: "cd / && sudo -u postgres psql -Atc 'select min(name) from customers' books | grep ."}
        allowedLoss: [books]
  BooksCrashes:
    cases:
      - name: killed
        inject: {use: unit.kill, target: office, unit: books}
        confirm: {on: office, run: 'systemctl show --value --property=NRestarts books | grep -vx 0', history: true}
        healsItself: it has a restart policy
