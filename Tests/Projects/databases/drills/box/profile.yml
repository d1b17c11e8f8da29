# MariaDB with a nightly dump.
schema: 4
root: ../..
production: {networks: [192.0.2.1]}
machines:
  box: {}
image: {user: deploy, packages: [cron, mariadb-server]}
provision:
  - run: ssh box sudo sh -e <job.sh
probes:
  log-in: {on: box, run: "mariadb wiki -e 'SELECT 1'"}
