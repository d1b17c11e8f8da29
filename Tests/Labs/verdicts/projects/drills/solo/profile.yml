# The smallest lab, of which test_projects.py makes several projects.
schema: 4
root: ../..
production: {networks: [192.0.2.1]}
machines:
  box: {memory: 256MiB}
# The tutorial's user, so that both have one image.
image: {user: deploy}
provision:
  - {on: box, run: mkdir /srv/notes}
runbook: {path: RECOVERY.md}
probes:
  cron: {on: box, run: systemctl is-active cron}
settle: 10s
stores:
  notes:
    write: {on: box, run: 'cat >/srv/notes/.new; mv /srv/notes/.new "/srv/notes/$1"'}
    readAll: {on: box, run: 'cd /srv/notes; grep -H "" * | sed "s/:/\t/"'}
drills:
  CronIsDown:
    cases:
      - name: stopped
        inject: {on: box, run: systemctl stop cron}
        confirm: {on: box, run: "! pgrep -x cron"}
