# Notes in a folder, a backup that checks nothing, and four sections that restore them; test_bad_night.py has the results.
schema: 4
root: ../..
production: {networks: [192.0.2.1]}
machines:
  box: {memory: 256MiB}
# The tutorial's user, so that both have one image.
image: {user: deploy}
provision:
  - on: box
    run: mkdir /srv/notes /var/backups/notes && echo an old note >/srv/notes/first
runbook: {path: RECOVERY.md}
probes:
  notes: {on: box, run: test -s /srv/notes/first}
settle: 5s
stores:
  notes: {use: folder, on: box, path: /srv/notes}
drills:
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
