{{- if .Values.monitoring.namespace }}
{{- $exchange := printf "%s/%s" .Release.Namespace .Release.Name }}
# Each pod by its name: an alert fires for a target that does not answer, but not for one that discovery has dropped.
apiVersion: monitoring.coreos.com/v1alpha1
kind: ScrapeConfig
metadata:
  name: {{ .Release.Name }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  scrapeInterval: 5s
  scrapeTimeout: 4s
  staticConfigs:
    - labels: {job: node, exchange: {{ $exchange }}}
      targets:
        {{- range $i, $host := include "exchange.addresses" (list . "node" "") | splitList "," }}
        - {{ $host }}:90{{ $i }}6
        {{- end }}
    {{- range $name, $process := include "exchange.processes" . | fromYaml }}
    {{- if and $process.port $process.replicas }}
    - labels: {job: {{ $name }}, exchange: {{ $exchange }}}
      targets: {{ include "exchange.addresses" (list $ $name $process.port) | splitList "," | toJson }}
    {{- end }}
    {{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}-balancer
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  selector:
    matchLabels: {{ include "exchange.labels" (list . "balancer") | fromYaml | toJson }}
  podMetricsEndpoints:
    - port: metrics
      interval: 5s
      relabelings: [{targetLabel: job, replacement: balancer}, {targetLabel: exchange, replacement: {{ $exchange }}}]
    - port: blackbox
      path: /probe
      params: {module: [tls], target: ["127.0.0.1:8000"]}
      relabelings: [{targetLabel: job, replacement: certificate}, {targetLabel: exchange, replacement: {{ $exchange }}}]
{{- if not .Values.postgres.host }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}-postgres
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  selector:
    matchLabels: {cnpg.io/cluster: {{ .Release.Name }}-postgres, cnpg.io/podRole: instance}
  podMetricsEndpoints:
    - port: metrics
      relabelings: [{targetLabel: job, replacement: postgres}, {targetLabel: exchange, replacement: {{ $exchange }}}]
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  groups:
    - name: exchange-volumes
      rules:
        {{- $owners := include "exchange.processes" . | fromYaml | keys | sortAlpha | join "|" }}
        {{- $claims := printf "(data-%s-(%s)|%s-postgres)-[0-9]+" .Release.Name $owners .Release.Name }}
        {{- range $ours, $kubelets := dict "free" "available" "size" "capacity" }}
        - record: exchange:volume_{{ $ours }}_bytes
          labels: {exchange: {{ $exchange }}}
          expr: >-
            min by (mountpoint) (label_replace(
            kubelet_volume_stats_{{ $kubelets }}_bytes{namespace="{{ $.Release.Namespace }}", persistentvolumeclaim=~"{{ $claims }}"},
            "mountpoint", "$1", "persistentvolumeclaim", "(.*)"))
        {{- end }}
    {{- /* Releases can share a Prometheus, so each copy of a rule sees only its own release. */}}
    {{- $own := printf `label_replace(vector(0), "exchange", %q, "", "")` $exchange }}
    {{- range concat (.Files.Get "files/recording.yml" | fromYaml).groups (.Files.Get "files/alerts.yml" | fromYaml).groups }}
    {{- range .rules }}
    {{- $_ := set . "expr" (printf "(%s) and on (exchange) %s" (replace "on () vector(0)" $own .expr) $own) }}
    {{- end }}
    - {{ toJson . }}
    {{- end }}
{{- end }}
