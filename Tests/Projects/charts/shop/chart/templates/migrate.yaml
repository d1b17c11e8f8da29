apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations: {argocd.argoproj.io/hook: PreSync}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: migrate
          image: {{ .Values.image }}
          command: [sh, -ec, '[ ! -e /hook.sql ] || psql -v ON_ERROR_STOP=1 -c "set role shop_role" -f /hook.sql']
          env:
            - {name: PGHOST, value: db.acme.test}
            - {name: PGDATABASE, value: shop}
            - {name: PGUSER, valueFrom: {secretKeyRef: {name: database, key: username, optional: true}}}
            - {name: PGPASSWORD, valueFrom: {secretKeyRef: {name: database, key: password, optional: true}}}
