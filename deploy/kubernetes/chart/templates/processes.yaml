{{- range $name, $process := include "exchange.processes" . | fromYaml }}
{{- if $process.replicas }}
{{- $full := printf "%s-%s" $.Release.Name $name }}
{{- $labels := include "exchange.labels" (list $ $name) | fromYaml | toJson }}
{{- $state := include "exchange.state" (list $ $name) }}
{{- /* Without the guard, a rolling update could take a second node down. */}}
{{- $isUnsafe := and (eq $name "node") (not (include "exchange.isGuarded" $)) }}
{{- $strategy := $process.updateStrategy | default (ternary "OnDelete" "RollingUpdate" $isUnsafe) }}
---
# Aeron answers to a pod's own address, on ports that it chooses: there is no Service address in between.
apiVersion: v1
kind: Service
metadata:
  name: {{ $full }}
spec:
  clusterIP: None
  # The nodes become ready only by finding each other.
  publishNotReadyAddresses: true
  selector: {{ $labels }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $full }}
  labels: {{ $labels }}
spec:
  serviceName: {{ $full }}
  replicas: {{ eq $state "stopped" | ternary 0 $process.replicas }}
  # A new cluster forms only once all its nodes run, and a pod on a lost machine must not hold up the others.
  podManagementPolicy: Parallel
  updateStrategy:
    type: {{ $strategy }}
    {{- if eq $strategy "RollingUpdate" }}
    # With a partition, a pod that is deleted out of turn returns with the new revision.
    rollingUpdate: {partition: 0}
    {{- end }}
  # Time to catch up, and for the load balancers to find the new address.
  minReadySeconds: {{ eq $state "idle" | ternary 0 15 }}
  selector:
    matchLabels: {{ $labels }}
  template:
    metadata:
      labels: {{ $labels }}
      annotations:
        exchange/secrets: {{ $process.secrets | default "" | quote }}
        {{- if and $process.networks $.Values.networks }}
        exchange/networks: {{ quote $.Values.networks }}
        {{- end }}
    spec:
      {{- include "exchange.spread" (list $ $name $process.replicas) | nindent 6 }}
      {{- $command := eq $state "idle" | ternary (list "bash" "-c" "trap exit TERM; sleep infinity & wait") (list "start" $name) }}
      {{- include "exchange.pod" (list $ $name $command) | nindent 6 }}
  {{- if $process.storage }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $process.storageClass | default $.Values.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources: {requests: {storage: {{ $process.storage }}}}
  {{- end }}
{{- if gt (int $process.replicas) 1 }}
---
{{ include "exchange.budget" (list $ $name) }}
{{- end }}
{{- end }}
{{- end }}
