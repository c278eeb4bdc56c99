{{/*
Each process's values, as YAML, with its status port and what it uses: PostgreSQL, Redis, the networks' file, and hosts
outside the release. There are always three nodes, and one gate unless there is no DeCoin.
*/}}
{{- define "exchange.processes" -}}
{{- $hasDecoin := ne (.Values.settings.DECOIN_NODE_URL | default "none") "none" -}}
{{- $facts := dict
    "node" (dict "replicas" 3)
    "gateway" (dict "port" 8000 "postgres" true "redis" true)
    "market-data" (dict "port" 9051 "redis" true)
    "ledger" (dict "port" 9061 "postgres" true "networks" true "world" true)
    "vault" (dict "port" 9091 "networks" true "world" true)
    "decoin-gate" (dict "port" 11082 "world" true "replicas" (ternary 1 0 $hasDecoin))
    "accounts" (dict "port" 9081 "postgres" true "world" true)
    "backups" (dict "port" 9071 "postgres" true "world" true)
    "webhooks" (dict "port" 9111)
    "desk" (dict "postgres" true "world" true)
    "operator" (dict "postgres" true "redis" true "networks" true "world" true) -}}
{{- mergeOverwrite (deepCopy .Values.processes) $facts | toYaml -}}
{{- end -}}

{{/*
(list $ PROCESS): "running", or during a restore "stopped" or "idle". An idle pod mounts its volume and waits for
'kubectl exec'.
*/}}
{{- define "exchange.state" -}}
{{- $stage := (index . 0).Values.restoreStage | default "" -}}
{{- $name := index . 1 -}}
{{- if eq $name "operator" -}}
idle
{{- else if not $stage -}}
running
{{- else if eq $name "backups" -}}
idle
{{- else if eq $name "node" -}}
{{ eq $stage "files" | ternary "idle" "running" }}
{{- else if and (eq $stage "settlement") (not (has $name (list "accounts" "gateway"))) -}}
running
{{- else -}}
stopped
{{- end -}}
{{- end -}}

{{/* (list $ PROCESS PORT): the names of its pods, each with the port if there is one, separated by commas. */}}
{{- define "exchange.addresses" -}}
{{- $ := index . 0 -}}
{{- $name := printf "%s-%s" $.Release.Name (index . 1) -}}
{{- $port := index . 2 -}}
{{- range $i := until (int (get (include "exchange.processes" $ | fromYaml) (index . 1)).replicas) -}}
{{ if $i }},{{ end }}{{ $name }}-{{ $i }}.{{ $name }}.{{ $.Release.Namespace }}.svc.{{ $.Values.clusterDomain }}{{ if $port }}:{{ $port }}{{ end }}
{{- end -}}
{{- end -}}

{{/* (list $ COMPONENT) */}}
{{- define "exchange.labels" -}}
app.kubernetes.io/name: exchange
app.kubernetes.io/instance: {{ (index . 0).Release.Name }}
app.kubernetes.io/component: {{ index . 1 }}
{{- end -}}

{{/* (list $ USER): what every pod has. Service links would set REDIS_PORT and the like. */}}
{{- define "exchange.confinedPod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
imagePullSecrets: {{ toJson (index . 0).Values.imagePullSecrets }}
securityContext:
  runAsNonRoot: true
  runAsUser: {{ index . 1 }}
  runAsGroup: {{ index . 1 }}
  fsGroup: {{ index . 1 }}
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- end -}}

{{- define "exchange.confinedContainer" -}}
securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
{{- end -}}

{{/*
(list $ COMPONENT REPLICAS): on different machines and in different zones. Separate machines are required for the nodes
and for a pair, because one machine would take a majority of them down. Larger sets may outnumber the machines.
*/}}
{{- define "exchange.spread" -}}
{{- if and (not (index . 0).Values.oneMachine) (or (eq (index . 1) "node") (eq (int (index . 2)) 2)) -}}
affinity:
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels: {{ include "exchange.labels" . | fromYaml | toJson }}
{{ end -}}
topologySpreadConstraints:
  {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
  - topologyKey: {{ . }}
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
    labelSelector:
      matchLabels: {{ include "exchange.labels" $ | fromYaml | toJson }}
  {{- end }}
{{- end -}}

{{/* By default, Kubernetes waits five minutes before it replaces a Deployment's pod on a lost machine. */}}
{{- define "exchange.quickReplacement" -}}
tolerations:
  - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 10}
  - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 10}
{{- end -}}

{{/* Not empty if the policy in update-guard.yaml protects rolling updates. */}}
{{- define "exchange.isGuarded" -}}
{{- if and .Values.updateGuard (semverCompare ">=1.30.0-0" .Capabilities.KubeVersion.Version) }}true{{ end -}}
{{- end -}}

{{/* (list $ COMPONENT) */}}
{{- define "exchange.budget" -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ (index . 0).Release.Name }}-{{ index . 1 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{ include "exchange.labels" . | fromYaml | toJson }}
{{- end -}}
