apiVersion: batch/v1
kind: CronJob
metadata: {name: documents-backup}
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
                  tar -C /www -cf /tmp/documents.tar .
                  curl -fsS --aws-sigv4 aws:amz:auto:s3 -u "$KEY_ID:$SECRET_KEY" -T /tmp/documents.tar "$S3_ENDPOINT/$BUCKET/documents.tar"
              env:
                - {name: S3_ENDPOINT, value: "https://storage.vendor.test"}
                - {name: BUCKET, value: acme-backup}
                - {name: KEY_ID, valueFrom: {secretKeyRef: {name: backup, key: id}}}
                - {name: SECRET_KEY, valueFrom: {secretKeyRef: {name: backup, key: secret}}}
              volumeMounts: [{name: documents, mountPath: /www}]
          volumes: [{name: documents, persistentVolumeClaim: {claimName: documents}}]
