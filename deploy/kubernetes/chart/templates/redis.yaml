{{- $name := printf "%s-redis" .Release.Name }}
{{- $labels := include "exchange.labels" (list . "redis") | fromYaml | toJson }}
# One server: it holds only copies, which the publisher writes anew, and neither REST nor WebSocket needs it.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {{ $labels }}
  template:
    metadata:
      labels: {{ $labels }}
      # The publisher has the same password.
      annotations: {exchange/secrets: {{ (get .Values.processes "market-data").secrets | default "" | quote }}}
    spec:
      {{- include "exchange.confinedPod" (list . 999) | nindent 6 }}
      {{- include "exchange.quickReplacement" . | nindent 6 }}
      containers:
        - name: redis
          image: {{ .Values.redis.image }}
          command:
            - sh
            - -c
            - |
              exec redis-server - <<END
              requirepass $(cat /secrets/redis.password)
              save ""
              maxmemory 256mb
              maxmemory-policy noeviction
              END
          {{ include "exchange.confinedContainer" . }}
          resources: {{ toJson .Values.redis.resources }}
          readinessProbe: {tcpSocket: {port: 6379}}
          livenessProbe: {tcpSocket: {port: 6379}, failureThreshold: 6}
          volumeMounts: [{name: secrets, mountPath: /secrets, readOnly: true}]
      volumes: [{name: secrets, secret: {secretName: {{ $name }}, defaultMode: 288}}]
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
spec:
  selector: {{ $labels }}
  ports: [{name: redis, port: 6379}]
