# A lab whose runbook prints secrets. Each has the word MARKER and a number.
schema: 4
root: ../..
production: {networks: [192.0.2.10]}
machines: {box: {}}
image: {user: root}
operator: {env: {API_TOKEN: MARKER8-of-the-manifest}}
provision:
  - {on: box, script: settings.sh}
  - run: printf 'MARKER%s-of-the-secret-store-0123456789\n' 7 >/safe/db-password
runbook: {path: RECOVERY.md, reading: wide}
probes:
  cron: {on: box, run: systemctl is-active cron}
drills:
  CronIsDown:
    cases:
      - name: stopped
        inject: {on: box, run: systemctl stop cron}
        confirm: {on: box, run: "! systemctl is-active cron"}
