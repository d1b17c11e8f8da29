# One bare machine with an app, letters, notes and a diary. It boots in seconds, so it tests the engine itself.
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
  - on: box
    # The diary has a key and a write-ahead log, of which the manifest says nothing.
    run: |
      mkdir /srv/notes /var/backups/notes && echo an old note >/srv/notes/first
      mkdir -p /etc/diary /var/lib/diary/wal
      echo the first key >/etc/diary/key
      echo an old entry >/var/lib/diary/wal/00000000
      tar -cf /var/backups/diary.tar /etc/diary /var/lib/diary
      cat >/etc/systemd/system/diary.service <<'END'
      [Service]
      ExecStart=sh -c 'test -s /etc/diary/key && cd /var/lib/diary/wal && { date +%%N; exec sleep infinity; } >000$(date +%%N)'
      [Install]
      WantedBy=multi-user.target
      END
      systemctl enable --now diary
runbook: {path: RECOVERY.md, files: [scripts]}
probes:
  app: {use: http, url: "http://box:8080/"}
  notes and diary: {on: box, run: test -s /srv/notes/first && systemctl is-active diary}
settle: 10s
logs: {on: box, run: 'echo "these are the letters:"; ls /var/lib/letters'}
stores:
  notes: {use: folder, on: box, path: /srv/notes}
  letters:
    write:
      on: box
      run: |
        [ ! -e /run/refuse ] || { cat /run/refuse; exit 1; }
        cat >/var/lib/letters/.new; mv /var/lib/letters/.new "/var/lib/letters/$1"
    readAll: {on: box, run: 'cd /var/lib/letters; grep -H "" * | sed "s/:/\t/"'}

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
        allowedLoss: [letters]
  Rotate:
    cases:
      - name: secrets are printed
        inject:
          - *stop
          - run: ssh box sudo tee /run/refuse </safe/password; sleep 2
        confirm: *down
  Restore:
    cases:
      - name: log deleted
        inject: {on: box, run: systemctl stop diary; rm -r /etc/diary /var/lib/diary}
        confirm: &stopped {on: box, run: "! systemctl is-active diary"}
  NewKey:
    cases:
      - name: key deleted
        inject: {on: box, run: systemctl stop diary; rm -r /etc/diary}
        confirm: *stopped
  # These four sections restore the notes from a backup that checks nothing.
  Careful: &drill
    skipRestart: The sections change only files.
    cases:
      - name: notes deleted
        backup: {on: box, run: "tar -C /srv/notes -cf /var/backups/notes/$(date +%s%N).tar . || [ $? = 1 ]"}
        inject: {use: data.delete, kind: folder, on: box, path: /srv/notes}
        allowedLoss: [notes]
  Newest: *drill
  Once: *drill
  Oldest: *drill
