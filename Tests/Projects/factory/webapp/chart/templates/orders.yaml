apiVersion: secrets.hashicorp.com/v1beta1
kind: VaultAuth
metadata: {name: orders}
spec:
  method: kubernetes
  mount: kubernetes
  kubernetes: {role: webapp, serviceAccount: default}
---
apiVersion: secrets.hashicorp.com/v1beta1
kind: VaultDynamicSecret
metadata: {name: database}
spec:
  vaultAuthRef: orders
  mount: postgres
  path: creds/webapp
  destination: {name: database, create: true}
  rolloutRestartTargets: [{kind: Deployment, name: orders}]
---
# It is ready once it has written an order with its leased login.
apiVersion: apps/v1
kind: Deployment
metadata: {name: orders}
spec:
  selector: {matchLabels: {app: orders}}
  template:
    metadata: {labels: {app: orders}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: orders
          image: registry.upstream.test/library/database-tools:1
          command:
            - sh
            - -c
            - |
              until psql -c 'SET ROLE webapp_role; CREATE TABLE IF NOT EXISTS orders (login text); INSERT INTO orders VALUES (session_user)'
              do sleep 0.5; done
              exec httpd -f
          readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1}
          env:
            - {name: PGHOST, value: pgbouncer.tools}
            - {name: PGDATABASE, value: webapp}
            - {name: PGCONNECT_TIMEOUT, value: "2"}
            - {name: PGUSER, valueFrom: {secretKeyRef: {name: database, key: username}}}
            - {name: PGPASSWORD, valueFrom: {secretKeyRef: {name: database, key: password}}}
