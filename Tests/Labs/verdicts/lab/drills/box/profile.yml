# A lab with one case for each way in which a drill could pass although nothing was shown; test_verdicts.py has the results.
schema: 4
root: ../..
production: {networks: [192.0.2.1], backupEvery: 24h}
machines:
  box: {memory: 512MiB}
# The tutorial's user, so that both have one image.
image: {user: deploy}
provision:
  - ansible: {playbook: site.yml, inventory: drills/box/inventory.yml}
  - run: echo the-first-password >/safe/password
runbook: {path: RECOVERY.md, files: [scripts]}
probes:
  app: {use: http, url: "http://box:8080/"}
settle: 10s
logs: {on: box, run: 'echo "these are the notes:"; ls /var/lib/notes'}
stores:
  notes:
    write:
      on: box
      run: |
        [ ! -e /run/refuse ] || { cat /run/refuse; exit 1; }
        cat >/var/lib/notes/.new; mv /var/lib/notes/.new "/var/lib/notes/$1"
    readAll: {on: box, run: 'cd /var/lib/notes; grep -H "" * | sed "s/:/\t/"'}

drills:
  Start:
    cases:
      - name: stopped
        inject: &stop {on: box, run: systemctl stop app}
        confirm: &down {run: "! curl -fsS http://box:8080/"}
        expect: {on: box, run: "test -e /opt/docs/NOTES.md -a ! -s /opt/docs/NOTES.md"}
      - name: still broken
        inject: &break {on: box, run: touch /run/broken}
        confirm: &broken {use: http, url: "http://box:8080/broken", within: 3s}
      - name: silent before the fault
        prepare: {on: box, run: touch /run/slow}
        inject: {on: box, run: mv /run/slow /run/broken}
        confirm: *broken
      - name: dies every few seconds
        inject: {on: box, run: echo 6 >/run/lifetime; systemctl restart app}
        confirm: {on: box, run: journalctl --unit app | grep 'out of luck', history: true}
      - name: killed once
        inject: {use: unit.kill, target: box, unit: app.service}
        confirm: {on: box, run: journalctl --unit app | grep KILL, history: true}
      - name: cannot start
        inject: {on: box, run: echo never >/run/lifetime; systemctl restart app}
        confirm: *down
  Hang:
    cases:
      - {name: silent after the recovery, inject: *break, confirm: *broken}
  Typo:
    cases:
      - {name: the last line fails, inject: *stop, confirm: *down}
  Lose:
    cases:
      - name: a write from before the backup is lost
        backup: {run: "true"}
        inject: *stop
        confirm: *down
        allowedLoss: [notes]
  Rotate:
    cases:
      - name: secrets are printed
        inject:
          - *stop
          - run: ssh box sudo tee /run/refuse </safe/password; sleep 2
        confirm: *down
