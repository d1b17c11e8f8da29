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
                  # The image has no pg_dump that is as new as the server.
                  ask() { psql -h 192.168.1.202 -U postgres webapp -Atc "$1"; }
                  for table in $(ask "SELECT tablename FROM pg_tables WHERE schemaname = 'public'"); do
                    columns=$(ask "SELECT string_agg(attname || ' ' || atttypid::regtype, ', ' ORDER BY attnum)
                                   FROM pg_attribute WHERE attrelid = '$table'::regclass AND attnum > 0")
                    echo "CREATE TABLE $table ($columns); COPY $table FROM stdin;"
                    ask "COPY $table TO STDOUT"
                    printf '%s\n' '\.'
                  done >/tmp/webapp.sql
                  curl -fsS --aws-sigv4 aws:amz:auto:s3 -u "$KEY_ID:$SECRET_KEY" -T /tmp/webapp.sql "$S3_ENDPOINT/$BUCKET/webapp.sql"
              env:
                - {name: S3_ENDPOINT, value: "https://storage.vendor.test"}
                - {name: BUCKET, value: acme-backup}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {name: backup, key: postgres}}}
                - {name: KEY_ID, valueFrom: {secretKeyRef: {name: backup, key: id}}}
                - {name: SECRET_KEY, valueFrom: {secretKeyRef: {name: backup, key: secret}}}
