# The lab of docs/reference/downloads.md; test_bucket.py has the results.
schema: 4
root: ../..
production: {networks: [192.0.2.1]}
machines:
  app: {memory: 512MiB}
image: {user: deploy, offers: [restic]}
buckets:
  - {url: "https://s3.example.org/copies", accessKey: notes, secretKey: made-up}
provision:
  ansible: {inventory: drills/sandbox/inventory.yml, playbook: site.yml}
operator: {manualSteps: drills/sandbox/human.yml}
runbook: {path: RECOVERY.md}
probes:
  notes: {on: app, run: grep old /srv/notes/first}
  # aws-cli finds the bucket's authority through this variable, however it is started.
  trust:
    on: app
    run: for start in env sudo 'systemd-run --quiet --pipe'; do $start printenv REQUESTS_CA_BUNDLE; done
settle: 5s
data: {app: [/srv/notes]}
drills:
  DiskDead:
    stepTimeout: 3m
    cases:
      - name: destroyed
        backup: {on: app, run: offsite backup /srv/notes, timeout: 2m}
        inject: {use: machine.destroy, target: app}
        confirm: {use: machine.unreachable, target: app}
