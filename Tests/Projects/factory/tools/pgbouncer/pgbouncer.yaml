apiVersion: v1
kind: ConfigMap
metadata: {name: pgbouncer}
data:
  users: '"pgbouncer_auth" "pgbouncer_auth"'
  pgbouncer.ini: |
    [databases]
    * = host=192.168.1.202

    [pgbouncer]
    listen_addr = 0.0.0.0
    listen_port = 5432
    unix_socket_dir =
    auth_type = scram-sha-256
    auth_file = /config/users
    auth_user = pgbouncer_auth
    auth_query = SELECT * FROM user_lookup($1)
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: pgbouncer}
spec:
  selector: {matchLabels: {app: pgbouncer}}
  template:
    metadata: {labels: {app: pgbouncer}}
    spec:
      securityContext: {runAsUser: 70}
      containers:
        - name: pgbouncer
          image: registry.upstream.test/library/database-tools:1
          command: [pgbouncer, /config/pgbouncer.ini]
          volumeMounts: [{name: config, mountPath: /config}]
      volumes: [{name: config, configMap: {name: pgbouncer}}]
---
apiVersion: v1
kind: Service
metadata: {name: pgbouncer}
spec:
  selector: {app: pgbouncer}
  ports: [{port: 5432}]
