# The lab of docs/guides/05-backups.md; test_backups.py has the results.
schema: 4
root: ../..
production: {networks: [192.0.2.1]}
machines:
  db: {memory: 512MiB}
# The tutorial's user, so that both have one image.
image: {user: deploy, offers: [postgresql]}
provision:
  on: db
  run: |
    apt-get install --yes --no-install-recommends postgresql
    sudo -u postgres createdb shop
    sudo -u postgres psql -c 'CREATE TABLE ledger (number integer, content text)'
runbook: {path: RECOVERY.md}
probes:
  shop: {on: db, run: "sudo -u postgres psql shop -c 'SELECT 1'"}
settle: 5s
stores:
  ledger:
    write: {on: db, run: "sudo -u postgres psql -c \"INSERT INTO ledger VALUES ($1, '$(cat)')\""}
    # With the shop's rows, as a store that lies in the restored database might give them.
    readAll:
      on: db
      run: |
        sudo -u postgres psql -At -c 'COPY ledger TO STDOUT'
        [ ! -e /run/leak ] || sudo -u postgres psql -At shop -c 'COPY (SELECT 9999, customer FROM orders LIMIT 1) TO STDOUT'

drills:
  RealBackup:
    cases:
      - name: last night's dump
        realBackups:
          shop.sql.gz: {newest: "postgres/shop-*.sql.gz", maxAge: 26h}
        inject: {on: db, run: sudo -u postgres dropdb shop}
        confirm: {on: db, run: "! sudo -u postgres psql shop -c 'SELECT 1'"}
        expect:
          name: there is an order of the last two days
          on: db
          run: sudo -u postgres psql -At shop -c "SELECT customer FROM orders WHERE placed > now() - interval '2 days' LIMIT 1" | grep .
