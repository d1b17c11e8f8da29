# Backups that cron and systemd do or do not start, and sites behind nginx; test_jobs.py has what must be said of them.
schema: 4
root: ../..
production: {networks: [192.0.2.1]}
machines:
  box: {memory: 256MiB}
image: {user: deploy, offers: [nginx-light, anacron, libpam-systemd, rsync]}
provision:
  - {on: box, script: jobs.sh}
  - {on: box, script: sites.sh}
runbook: {path: RECOVERY.md, reading: wide}
probes:
  service: {run: "TODO: a command that succeeds only while the lab does its job"}
stores: {}
settle: 10s
drills:
  Mistakes:
    cases:
      - name: percent
        backup: {use: job.run, on: box, job: "crontab of root: dated"}
        inject: &delete {on: box, run: rm /srv/lost/*}
        confirm: &deleted {on: box, run: test ! -e /srv/lost/1}
      - name: 30 February
        backup: {use: job.run, on: box, job: "/etc/cron.d/no-day: tar"}
        inject: *delete
        confirm: *deleted
      - name: stopped cron
        backup:
          - {on: box, run: systemctl stop cron}
          - {use: job.run, on: box, job: /etc/cron.daily/save-etc}
        inject: *delete
        confirm: *deleted
