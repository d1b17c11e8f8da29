---
# These are the keys of the sandbox's bucket. Never write production's here.
apiVersion: v1
kind: Secret
metadata: {name: backup-bucket}
stringData:
  AWS_ENDPOINTS: http://192.168.1.210:9000
  AWS_ACCESS_KEY_ID: stand-in
  AWS_SECRET_ACCESS_KEY: stand-in
---
# A volume is in the group `default` until it gets another job or group.
apiVersion: longhorn.io/v1beta2
kind: RecurringJob
metadata: {name: nightly-backup}
spec:
  task: backup
  cron: 0 2 * * *
  groups: [default]
  retain: 7
  concurrency: 1
