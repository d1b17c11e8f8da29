# A lab whose recoveries are no restores. Examples/FAILOVERS.md quotes its drills.
schema: 4
root: ../..

production:
  inventory: hosts.ini
  networks: [198.51.100.10, 198.51.100.11, 198.51.100.12]
  names: []

machines:
  app: {replaces: 198.51.100.10}
  db1: {replaces: 198.51.100.11}
  db2: {replaces: 198.51.100.12}

image:
  debian: bookworm
  user: admin
  offers: [bind9, bind9-dnsutils, ca-certificates, nginx, openssh-client, openssl, pgbackrest, pgbouncer, postgresql, postgresql-client, python3-psycopg2]

ansible:
  version: 2.19.15
  pip: []
  config: ansible.cfg

provision:
  - ansible:
      inventory: drills/sandbox/inventory.yml
      playbook: [site.yml]

runbook:
  path: RECOVERY.md
  reading: wide
  values:
    '<TARGET_TIME>': {run: 'echo "$(ssh db1 sudo grep -m1 DELETE.FROM.orders /var/log/postgresql/postgresql-15-main.log | cut -c1-23)+00"'}
    '<SLOT>': reports
    '<PREVIOUS>': '1.0'
  steps:
    - {prose: Repair the old primary, manual: {minutes: 5, does: bring-back}}

settle: 40s

probes:
  named on app: {on: app, run: 'systemctl is-active named'}
  nginx on app: {on: app, run: 'systemctl is-active nginx'}
  pgbouncer on app: {on: app, run: 'systemctl is-active pgbouncer'}
  shop on app: {on: app, run: 'systemctl is-active shop'}
  postgresql@15-main on db1: {on: db1, run: 'systemctl is-active postgresql@15-main'}
  named on db2: {on: db2, run: 'systemctl is-active named'}
  postgresql@15-main on db2: {on: db2, run: 'systemctl is-active postgresql@15-main'}
  port 443 on app: {run: 'status=$(curl -ksSL -m 10 -o /dev/null -w %{http_code} https://app:443/); echo "status $status"; test "$status" = 200'}
  port 53 on app: {on: app, run: 'ss -Hltn sport = :53 | grep LISTEN'}
  port 6432 on app: {on: app, run: 'ss -Hltn sport = :6432 | grep LISTEN'}
  port 8080 on app: {on: app, run: 'status=$(curl -ksSL -m 10 -o /dev/null -w %{http_code} http://localhost:8080/); echo "status $status"; test "$status" = 200'}
  wiki by its name: {on: app, run: 'curl -fsS -m 10 "http://$(dig +short @127.0.0.1 wiki.lab.example | tail -1):8081/page-1.html"'}
  port 953 on app: {on: app, run: 'ss -Hltn sport = :953 | grep LISTEN'}
  port 5432 on db1: {on: db1, run: 'ss -Hltn sport = :5432 | grep LISTEN'}
  port 53 on db2: {on: db2, run: 'ss -Hltn sport = :53 | grep LISTEN'}
  port 5432 on db2: {on: db2, run: 'ss -Hltn sport = :5432 | grep LISTEN'}
  port 953 on db2: {on: db2, run: 'ss -Hltn sport = :953 | grep LISTEN'}

stores:
  shop: {use: postgres, on: [db1, db2], database: shop}

drills:
  BadDelete:
    stepTimeout: 4m
    cases:
      - name: orders deleted
        backup: {use: job.run, on: app, job: '/etc/cron.d/backups: pgbackrest'}
        inject: {on: db1, run: sudo -iu postgres psql shop -c 'DELETE FROM orders WHERE id > 10'}
        confirm: {on: db1, run: sudo -iu postgres psql shop -Atc 'SELECT count(*) FROM orders' | grep -x 10}
        discards: [shop]
  Failover:
    stepTimeout: 4m
    cases:
      - name: power lost
        inject: {use: machine.power-cut, target: db1}
        confirm: {use: machine.unreachable, target: db1}
        allowedLoss: [shop]
        mayDiffer:
          - "app: only content of file /etc/pgbouncer/pgbouncer.ini"
          - "app: only content of file /etc/pgbackrest.conf"
          - "db1: only content of file /var/lib/postgresql/15/main/postgresql.auto.conf"
  Reseed:
    cases:
      - name: control file lost
        inject: {on: db2, run: systemctl stop postgresql@15-main; rm /var/lib/postgresql/15/main/global/pg_control}
        confirm: {on: db2, run: '! pg_isready'}
  StaleSlot:
    cases:
      - name: slot keeps WAL
        inject: {on: db1, script: drills/sandbox/faults/stale-slot.sh}
        confirm: {on: db1, run: 'test "$(du -sm /var/lib/postgresql/15/main/pg_wal | cut -f1)" -gt 170'}
  LeakedPassword:
    cases:
      - name: password copied
        inject: {on: app, run: install -m 600 /root/.pgpass /root/leaked}
        confirm: {on: app, run: PGPASSFILE=/root/leaked psql -w -h db1 -U shop -c 'SELECT 1'}
        mayDiffer:
          - "app: only content of file /etc/pgbouncer/userlist.txt"
          - "app: only content of file /root/.pgpass"
          - "app: only content of file /etc/shop.env"
  ExpiredCertificate:
    cases:
      - name: expired
        inject: {on: app, run: 'cd /etc/lab-ca; openssl x509 -req -in shop.csr -CA ca.crt -CAkey ca.key -days -1 -extfile shop.ext -out /etc/ssl/shop/shop.crt; systemctl restart nginx pgbouncer'}
        confirm: {on: app, run: '(curl -sS --resolve shop.lab.example:443:127.0.0.1 https://shop.lab.example/ 2>&1 || true) | grep expired'}
        mayDiffer:
          - "app: only content of file /etc/ssl/shop/shop.*"
          - "app: only content of file /etc/lab-ca/shop.csr"
          - "app: only content of file /etc/lab-ca/ca.srl"
  BadRelease:
    cases:
      - name: release 2.0
        inject: {script: drills/sandbox/faults/release.sh}
        confirm: {on: app, run: '! curl -fs http://127.0.0.1:8080/'}
  MoveWiki:
    cases:
      - name: disk read-only
        inject: {use: disk.read-only, on: app, path: /srv/wiki}
        mayDiffer:
          - "app: unit wiki.service"
          - "app: port 8081"
          - "app: only content of file /etc/bind/db.lab.example"
          - "app: only content of dump of BIND, zone lab.example"
          - "db2: only content of dump of BIND, zone lab.example"
