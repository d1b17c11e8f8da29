# A web app with a worker in one container. Its pages lie behind a login, and its probe writes through it.
schema: 4
root: ../..
production: {networks: [192.0.2.1]}
machines:
  box: {memory: 768MiB}
image: {user: deploy, offers: [docker.io, postgresql, python3-psycopg2]}
provision:
  - {on: box, run: apt-get install --yes --no-install-recommends docker.io postgresql python3-psycopg2}
  - run: ssh box 'cd / && sudo -u postgres psql -q -v ON_ERROR_STOP=1' <data.sql
  - run: bash deploy.sh
images:
  registry.acme.test/pings: app
changes:
  - {name: release, paths: [app/**, deploy.sh], apply: {run: bash deploy.sh}}
runbook: {path: RECOVERY.md}
probes:
  report: {use: http, url: "http://box/ping/1"}
logins:
  - {url: "http://box/login", user: admin, password: stand-in-for-admin}
settle: 20s
drills:
  Restore:
    cases:
      - name: dropped
        backup: {on: box, run: "cd /; runuser -u postgres -- pg_dump --create pings >/var/backups/pings.sql"}
        inject: {on: box, run: "cd /; runuser -u postgres -- dropdb --force pings"}
        confirm: {on: box, run: "cd /; ! runuser -u postgres -- psql pings -c ''"}
