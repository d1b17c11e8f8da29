apiVersion: batch/v1
kind: CronJob
metadata: {name: offsite}
spec:
  schedule: 0 4 * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: upload
              image: registry.upstream.test/library/database-tools:1
              command:
                - sh
                - -ec
                - |
                  psql -h 192.168.1.202 -U postgres webapp -c 'COPY orders TO STDOUT' >/tmp/orders
                  curl -fsS --aws-sigv4 aws:amz:auto:s3 -u "$KEY_ID:$SECRET_KEY" -T /tmp/orders "$S3_ENDPOINT/$BUCKET/orders"
              env:
                - {name: S3_ENDPOINT, value: "https://storage.vendor.test"}
                - {name: BUCKET, value: acme-backup}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {name: backup, key: postgres}}}
                - {name: KEY_ID, valueFrom: {secretKeyRef: {name: backup, key: id}}}
                - {name: SECRET_KEY, valueFrom: {secretKeyRef: {name: backup, key: secret}}}
