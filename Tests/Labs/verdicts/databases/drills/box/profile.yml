# One machine with each kind of data that the survey reads; test_survey.py has the results.
schema: 4
root: ../..
production: {networks: [192.0.2.1]}
machines:
  box: {}
image: {user: deploy, packages: [git, mariadb-server, postgresql, sqlite3]}
provision:
  - run: ssh box sudo sh -e <fill.sh
runbook: {path: RECOVERY.md}
probes:
  postgres: {on: box, run: pg_isready}
  log-in: {on: box, run: "mariadb wiki -e 'UPDATE users SET visits = visits + 1 WHERE id = 1'"}
data: {box: /srv/wiki}
stores:
  notes:
    write: {on: box, run: 'echo "$1	$(cat)" >>/srv/wiki/notes'}
    readAll: {on: box, run: cat /srv/wiki/notes}
drills:
  Right:
    cases:
      - name: right
        inject: &break {on: box, run: touch /run/broken}
        confirm: &broken {on: box, run: test -e /run/broken}
  Wrong:
    cases:
      - {name: wrong, inject: *break, confirm: *broken}
