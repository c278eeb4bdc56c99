{{- /* Whoever reaches the cluster's ports can trade in a gateway's name. These rules need a network plugin that enforces them. */ -}}
{{- define "exchange.pods" -}}
{matchLabels: {app.kubernetes.io/name: exchange, app.kubernetes.io/instance: {{ (first .).Release.Name }}}
{{- with rest . }}, matchExpressions: [{key: app.kubernetes.io/component, operator: In, values: {{ toJson (first .) }}}]{{ end }}}
{{- end -}}
{{- define "exchange.policy" -}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ (first .).Release.Name }}-{{ last . }}
spec:
{{- end -}}

{{- $inner := list "setup" }}
{{- $postgres := list "setup" }}
{{- $world := list }}
{{- range $name, $process := include "exchange.processes" . | fromYaml }}
{{- if not (has $name (list "webhooks" "vault")) }}{{ $inner = append $inner $name }}{{ end }}
{{- if $process.postgres }}{{ $postgres = append $postgres $name }}{{ end }}
{{- if $process.world }}{{ $world = append $world $name }}{{ end }}
{{- end }}
{{- $inner = include "exchange.pods" (list . (append $inner "redis")) }}
{{- $vault := include "exchange.pods" (list . (list "vault")) }}
{{- $balancers := include "exchange.pods" (list . (list "balancer")) }}
{{- $gateways := include "exchange.pods" (list . (list "gateway")) }}
{{- $public := "[{port: 8000}, {port: 8765}, {port: 8100}, {port: 8200}, {port: 8201}, {port: 8202}]" }}
{{- $database := printf "{matchLabels: {cnpg.io/cluster: %s-postgres}}" .Release.Name }}

{{ include "exchange.policy" (list . "nothing-but-names") }}
  podSelector: {{ include "exchange.pods" (list .) }}
  policyTypes: [Ingress, Egress]
  egress:
    - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
{{ include "exchange.policy" (list . "internal") }}
  podSelector: {{ $inner }}
  policyTypes: [Ingress, Egress]
  ingress: [{from: [{podSelector: {{ $inner }}}, {podSelector: {{ $vault }}}]}]
  egress: [{to: [{podSelector: {{ $inner }}}, {podSelector: {{ $vault }}}]}]
{{ include "exchange.policy" (list . "vault") }}
  # The nodes send it the journal, and the ledger adapters request signatures.
  podSelector: {{ $vault }}
  policyTypes: [Ingress]
  ingress:
    - {from: [{podSelector: {{ include "exchange.pods" (list . (list "node")) }}}], ports: [{protocol: UDP}]}
    - {from: [{podSelector: {{ include "exchange.pods" (list . (list "ledger" "operator")) }}}], ports: [{port: 9091}]}
{{- with (.Values.peers).internal }}
{{ include "exchange.policy" (list $ "internal-peers") }}
  # In both directions, because Aeron responds to a port that its client chooses.
  podSelector: {{ $inner }}
  policyTypes: [Ingress, Egress]
  ingress: [{from: {{ toJson . }}}]
  egress: [{to: {{ toJson . }}}]
{{- end }}
{{- range $name, $peers := dict "custodian" (.Values.peers).custodian "back-end" (.Values.peers).backEnd }}
{{- with $peers }}
{{ include "exchange.policy" (list $ $name) }}
  podSelector: {{ include "exchange.pods" (list $ (list "ledger")) }}
  policyTypes: [Ingress]
  ingress: [{from: {{ toJson . }}, ports: [{port: 9061}]}]
{{- end }}
{{- end }}
{{ include "exchange.policy" (list . "balancer") }}
  podSelector: {{ $balancers }}
  policyTypes: [Ingress, Egress]
  ingress: [{ports: {{ $public }}}]
  egress: [{to: [{podSelector: {{ $gateways }}}], ports: {{ $public }}}]
{{ include "exchange.policy" (list . "gateway") }}
  podSelector: {{ $gateways }}
  policyTypes: [Ingress]
  ingress: [{from: [{podSelector: {{ $balancers }}}], ports: {{ $public }}}]
{{ include "exchange.policy" (list . "world") }}
  # To the blockchains' nodes, Prometheus, the mail server and the backups' repository; not to a cloud's metadata.
  podSelector: {{ include "exchange.pods" (list . $world) }}
  policyTypes: [Egress]
  egress:
    - to: [{ipBlock: {cidr: 0.0.0.0/0, except: [169.254.0.0/16]}}, {namespaceSelector: {}}]
{{ include "exchange.policy" (list . "webhooks") }}
  # Customers choose where it sends: to public addresses only, and for its work to the load balancers.
  podSelector: {{ include "exchange.pods" (list . (list "webhooks")) }}
  policyTypes: [Egress]
  egress:
    - {to: [{podSelector: {{ $balancers }}}], ports: [{port: 8000}]}
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except: [10.0.0.0/8, 100.64.0.0/10, 127.0.0.0/8, 169.254.0.0/16, 172.16.0.0/12, 192.168.0.0/16]
      ports: [{port: 443}, {port: 1024, endPort: 65535}]
{{ include "exchange.policy" (list . "to-postgres") }}
  podSelector: {{ include "exchange.pods" (list . $postgres) }}
  policyTypes: [Egress]
  egress:
    - ports: [{port: {{ int (.Values.settings.POSTGRES_PORT | default 5432) }}}]
      {{- if not .Values.postgres.host }}
      to: [{podSelector: {{ $database }}}]
{{ include "exchange.policy" (list . "postgres") }}
  podSelector: {{ $database }}
  policyTypes: [Ingress]
  ingress:
    - from: [{podSelector: {{ $database }}}, {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{ .Values.postgres.operatorNamespace }}}}}]
    - {from: [{podSelector: {{ include "exchange.pods" (list . $postgres) }}}], ports: [{port: 5432}]}
    {{- with (.Values.peers).postgres }}
    - {from: {{ toJson . }}, ports: [{port: 5432}]}
    {{- end }}
    {{- with .Values.monitoring.namespace }}
    - {from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{ . }}}}}], ports: [{port: 9187}]}
    {{- end }}
      {{- end }}
{{- with .Values.monitoring.namespace }}
{{ include "exchange.policy" (list $ "monitoring") }}
  podSelector: {{ include "exchange.pods" (list $) }}
  policyTypes: [Ingress]
  ingress:
    - from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{ . }}}}}]
      ports:
        - {port: 8405}
        - {port: 9115}
        - {port: 9006}
        - {port: 9016}
        - {port: 9026}
        {{- range include "exchange.processes" $ | fromYaml }}
        {{- with .port }}
        - {port: {{ . }}}
        {{- end }}
        {{- end }}
{{- end }}
