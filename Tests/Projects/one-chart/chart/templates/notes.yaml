{{- range list "data" "backups" }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{ . }}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}}
---
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata: {name: notes}
spec:
  replicas: 1
  selector: {matchLabels: {app: notes}}
  template:
    metadata: {labels: {app: notes}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: notes
          image: {{ .Values.image }}
          command: [sh, -ec]
          args: ["sqlite3 /data/notes.db 'create table if not exists notes (text)'; echo notes >/tmp/index.html; exec httpd -fh /tmp"]
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
---
apiVersion: v1
kind: Service
metadata: {name: notes}
spec: {selector: {app: notes}, ports: [{port: 80, targetPort: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: notes}
spec:
  rules:
    - host: notes.acme.test
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: notes, port: {number: 80}}}}]}
{{- range list "backup" "restore" }}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: {{ . }}}
spec:
  schedule: "0 3 1 7 *"
  suspend: {{ eq . "restore" }}
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: {{ . }}
              image: {{ $.Values.image }}
              command: [sqlite3, -cmd, .timeout 9000, /data/notes.db, .{{ . }} /backups/notes.db]
              volumeMounts: [{name: data, mountPath: /data}, {name: backups, mountPath: /backups}]
          volumes:
            - {name: data, persistentVolumeClaim: {claimName: data}}
            - {name: backups, persistentVolumeClaim: {claimName: backups}}
{{- end }}
