# A small ERP. All of it lies behind a login, each request has its own connection, and its errors have status 200.
schema: 4
root: ../..
production: {networks: [198.51.100.51]}
machines:
  office: {replaces: 198.51.100.51}
image: {debian: bookworm, user: ops, offers: [postgresql, python3-psycopg2]}
provision:
  - ansible: {inventory: drills/sandbox/inventory.yml, playbook: [site.yml]}
runbook: {path: RECOVERY.md}
settle: 20s
probes:
  front page: {use: http, url: "http://office/"}
logins:
  - {url: "http://office/", user: admin, password: stand-in-for-admin}
drills:
  Restore:
    cases:
      - name: dropped
        backup: {on: office, run: "cd /; runuser -u postgres -- pg_dump --create erp >/var/backups/erp.sql"}
        inject: {on: office, run: "cd /; runuser -u postgres -- dropdb --force erp"}
        confirm: {on: office, run: "cd /; ! runuser -u postgres -- psql erp -c ''"}
