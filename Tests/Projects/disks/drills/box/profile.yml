# A lab for the faults of a VM's disk; test_disks.py has the results.
schema: 4
root: ../..
provider: qemu
production: {networks: [192.0.2.1]}
machines:
  box: {memory: 512MiB}
# The tutorial's user, so that both have one image.
image: {user: deploy}
provision:
  - {on: box, run: mkdir /srv/notes}
runbook: {path: RECOVERY.md}
probes:
  notes: {on: box, run: test -d /srv/notes}
settle: 10s
stores:
  notes:
    write:
      on: box
      run: 'cat >/srv/notes/.new; flush() { test -e /run/careless || sync "$1"; }; flush /srv/notes/.new; mv /srv/notes/.new "/srv/notes/$1"; flush /srv/notes'
    readAll: {on: box, run: 'cd /srv/notes; grep -H "" [0-9]* | sed "s/:/\t/"'}

drills:
  Stall:
    cases:
      - {name: slow, inject: {use: disk.slow, target: box}}
      - {name: stuck, inject: {use: disk.stuck, target: box}}
  Dark:
    cases:
      - {name: flushed, inject: &cut {use: machine.power-cut, target: box, loseUnflushed: true}}
      - name: not flushed
        prepare: {on: box, run: 'touch /run/careless; n=$(ls /srv/notes | wc -l); until [ "$(ls /srv/notes | wc -l)" -gt $((n + 2)) ]; do sleep 0.2; done'}
        inject: *cut
      - {name: slow and never switched off, inject: {use: disk.slow, target: box}}
