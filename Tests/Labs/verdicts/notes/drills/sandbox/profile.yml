schema: 4
root: ../..
production: {networks: [192.0.2.10]}
machines: {box: {memory: 512MiB}}
image: {user: root}
provision: [{ansible: {playbook: site.yml, inventory: drills/sandbox/inventory.yml}}]
runbook: {path: RECOVERY.md, reading: wide}
settle: 4s
probes:
  cron: {on: box, run: systemctl is-active cron}
drills:
  CronIsDown:
    cases:
      - name: stopped
        inject: {on: box, run: systemctl stop cron}
        confirm: {on: box, run: "! systemctl is-active cron"}
stores: {notes: {use: folder, on: box, path: /srv/notes}}
