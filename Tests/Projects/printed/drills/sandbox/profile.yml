# A lab whose runbook prints secrets. Those that drillctl can know have the word MARKER and a number.
# It knows nothing of those in forms.txt, which steps, a probe, a confirm and a machine's log print.
schema: 4
root: ../..
production: {networks: [192.0.2.10]}
machines: {box: {}}
image: {user: root}
operator: {env: {API_TOKEN: MARKER8-of-the-manifest}}
provision:
  - {on: box, script: settings.sh}
  - run: ssh box 'cat >/etc/forms.txt' <forms.txt
  - run: printf 'MARKER%s-of-the-secret-store-0123456789\n' 7 >/safe/db-password
runbook: {path: RECOVERY.md, reading: wide}
probes:
  cron: {on: box, run: systemctl is-active cron}
  talkative: {on: box, run: "tail -n 3 /etc/forms.txt | xargs -0 | tr '\\n' ' '; systemctl is-active --quiet cron"}
drills:
  CronIsDown:
    cases:
      - name: stopped
        inject: {on: box, run: systemctl stop cron}
        confirm: {on: box, run: "! systemctl is-active cron"}
      - name: broken
        inject: {on: box, run: touch /run/broken; logger --file /etc/forms.txt; systemctl stop cron}
        confirm: {on: box, run: "! systemctl is-active cron && head -n 1 /etc/forms.txt"}
