{{/* (list $ PROCESS COMMAND): the pod of a process, as YAML. */}}
{{- define "exchange.pod" -}}
{{- $ := index . 0 -}}
{{- $name := index . 1 -}}
{{- $process := get (include "exchange.processes" $ | fromYaml) $name -}}
{{- $hasSeed := has $name (list "ledger" "vault") -}}
{{- $full := printf "%s-%s" $.Release.Name $name -}}
{{ include "exchange.confinedPod" (list $ 10001) }}
{{ include "exchange.spread" (list $ $name) }}
nodeSelector: {{ toJson ($process.nodeSelector | default dict) }}
tolerations: {{ toJson ($process.tolerations | default list) }}
{{- if eq $name "node" }}
# Two nodes on one machine would be lost together, and the exchange with them.
affinity:
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels: {{ include "exchange.labels" (list $ $name) | fromYaml | toJson }}
{{- end }}
containers:
  - name: {{ $name }}
    image: {{ required "image.repository: name the exchange's image" $.Values.image.repository }}:{{ $.Values.image.tag | default $.Chart.AppVersion }}
    {{- if $hasSeed }}
    # A seed is refused if its group can read it, which is the only way to read a mounted Secret. It is copied at each
    # start, because a restarted kubelet gives the group access to the copy too.
    command: [sh, -c, 'install --mode=600 /mounted-secrets/* /data/secrets && exec "$@"', sh]
    args: {{ toJson (index . 2) }}
    {{- else }}
    command: {{ toJson (index . 2) }}
    {{- end }}
    {{ include "exchange.confinedContainer" $ }}
    resources: {{ toJson $process.resources }}
    envFrom:
      - secretRef: {name: {{ $full }}-env, optional: true}
    env:
      - {name: OWN_HOST, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
      {{- if eq $name "node" }}
      - {name: CLUSTER_MEMBER_ID, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
      {{- end }}
      {{- range $setting, $value := include "exchange.settings" (list $ $name) | fromYaml }}
      {{- /* Helm reads every number as a float, and would print a million as 1e+06. */}}
      - {name: {{ $setting }}, value: {{ kindIs "float64" $value | ternary (toJson $value) (toString $value) | quote }}}
      {{- end }}
    {{- /* A process is restarted only if it does not listen: without a leader all say 503, and a restart helps none. */}}
    {{- if eq $name "node" }}
    readinessProbe: {exec: {command: [sh, -c, 'healthy "$OWN_HOST" "90${CLUSTER_MEMBER_ID}6"']}, periodSeconds: 5, timeoutSeconds: 6}
    {{- $listens := dict "command" (list "bash" "-c" `exec 3<>"/dev/tcp/$OWN_HOST/90${CLUSTER_MEMBER_ID}6"`) | toJson }}
    startupProbe: {exec: {{ $listens }}, periodSeconds: 5, timeoutSeconds: 5, failureThreshold: 720}
    livenessProbe: {exec: {{ $listens }}, timeoutSeconds: 5, failureThreshold: 6}
    {{- else if $process.port }}
    readinessProbe: {httpGet: {path: /health, port: {{ $process.port }}}, periodSeconds: 5, timeoutSeconds: 5}
    startupProbe: {tcpSocket: {port: {{ $process.port }}}, periodSeconds: 5, failureThreshold: 120}
    livenessProbe: {tcpSocket: {port: {{ $process.port }}}, timeoutSeconds: 5, failureThreshold: 6}
    {{- end }}
    volumeMounts:
      - {name: data, mountPath: /data}
      {{- if $hasSeed }}
      - {name: secrets, mountPath: /mounted-secrets, readOnly: true}
      - {name: private-secrets, mountPath: /data/secrets}
      {{- else }}
      - {name: secrets, mountPath: /data/secrets, readOnly: true}
      {{- end }}
      - {name: shm, mountPath: /dev/shm}
      - {name: tmp, mountPath: /tmp}
      {{- if $process.postgres }}
      - {name: postgres, mountPath: /postgres, readOnly: true}
      {{- end }}
volumes:
  {{- if not $process.storage }}
  - {name: data, emptyDir: {}}
  {{- end }}
  - {name: secrets, secret: {secretName: {{ $full }}, defaultMode: 288}}
  {{- if $hasSeed }}
  - {name: private-secrets, emptyDir: {medium: Memory}}
  {{- end }}
  - {name: shm, emptyDir: {medium: Memory}}
  - {name: tmp, emptyDir: {}}
  {{- if $process.postgres }}
  {{- $authority := printf "%s-postgres-ca" $.Release.Name }}
  {{- if $.Values.postgres.host }}
  {{- $authority = required "postgres.caSecret: name the Secret with the server's ca.crt" $.Values.postgres.caSecret }}
  {{- end }}
  - {name: postgres, secret: {secretName: {{ $authority }}, items: [{key: ca.crt, path: ca.crt}]}}
  {{- end }}
{{- end -}}
