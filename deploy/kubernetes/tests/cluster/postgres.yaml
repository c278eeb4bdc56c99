# A single server for test clusters without CloudNativePG. 'test-cluster' replaces IMAGE with the exchange's image, which
# has PostgreSQL's programs. The Service has CloudNativePG's name, so that the manual's commands apply.
apiVersion: v1
kind: Service
metadata: {name: exchange-postgres-rw}
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: postgres}
---
apiVersion: v1
kind: Pod
metadata:
  name: postgres
  labels: {app.kubernetes.io/name: postgres}
spec:
  securityContext: {runAsNonRoot: true, runAsUser: 10001, fsGroup: 10001, seccompProfile: {type: RuntimeDefault}}
  containers:
    - name: postgres
      image: IMAGE
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      resources: {requests: {cpu: 100m, memory: 256Mi}}
      env:
        - {name: PGDATA, value: /data/postgres}
        - {name: PGHOST, value: /data}
        - {name: PGUSER, value: postgres}
        - {name: OWNER_PASSWORD, valueFrom: {secretKeyRef: {name: exchange-postgres-owner, key: password}}}
        - {name: GATEWAY_PASSWORD, valueFrom: {secretKeyRef: {name: exchange-postgres-gateway, key: password}}}
      command:
        - bash
        - -ec
        - |
          cd /usr/lib/postgresql/*/bin
          if [ ! -d "$PGDATA" ]; then
              ./initdb --username=postgres --encoding=UTF8 --auth=trust --no-sync
              echo 'hostssl all all all scram-sha-256' >>"$PGDATA/pg_hba.conf"
              ./pg_ctl start --options='-k /data'
              psql --set ON_ERROR_STOP=1 <<END
          CREATE ROLE gateway LOGIN PASSWORD '$GATEWAY_PASSWORD';
          CREATE ROLE owner LOGIN PASSWORD '$OWNER_PASSWORD' IN ROLE gateway;
          CREATE DATABASE exchange OWNER owner;
          \connect exchange
          CREATE SCHEMA fix AUTHORIZATION gateway;
          CREATE SCHEMA webhooks AUTHORIZATION gateway;
          ALTER DEFAULT PRIVILEGES FOR ROLE owner IN SCHEMA public GRANT SELECT ON TABLES TO gateway;
          END
              ./pg_ctl stop
          fi
          exec ./postgres -k /data -h '*' --ssl=on --ssl-cert-file=/tls/tls.crt --ssl-key-file=/tls/tls.key
      volumeMounts: [{name: data, mountPath: /data}, {name: tls, mountPath: /tls}]
  volumes:
    - {name: data, emptyDir: {}}
    - {name: tls, secret: {secretName: exchange-public-tls, defaultMode: 288}}
