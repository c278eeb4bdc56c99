{{/* (list $ PROCESS): its settings, as YAML. */}}
{{- define "exchange.settings" -}}
{{- $ := index . 0 -}}
{{- $name := index . 1 -}}
{{- $processes := include "exchange.processes" $ | fromYaml -}}
{{- $process := get $processes $name -}}
{{- $public := printf "https://%s" (required "publicName: give the name by which customers reach the exchange" $.Values.publicName) -}}
{{- $settings := dict "CLUSTER_HOSTS" (include "exchange.addresses" (list $ "node" "")) -}}
{{- if $process.postgres -}}
  {{- $_ := set $settings "POSTGRES_HOST" ($.Values.postgres.host | default (printf "%s-postgres-rw" $.Release.Name)) -}}
  {{- $_ := set $settings "POSTGRES_SSL_ROOT_CERT_FILE" "/postgres/ca.crt" -}}
{{- end -}}
{{- if $process.redis -}}
  {{- $_ := set $settings "REDIS_HOST" (printf "%s-redis" $.Release.Name) -}}
{{- end -}}
{{- if and $process.networks $.Values.networks -}}
  {{- $_ := set $settings "NETWORKS_FILE" "/networks/networks.json" -}}
{{- end -}}
{{- if and (has $name (list "ledger" "operator")) $processes.vault.replicas -}}
  {{- $_ := set $settings "VAULT_URL" (printf "http://%s" (include "exchange.addresses" (list $ "vault" $processes.vault.port))) -}}
{{- end -}}
{{- if has $name (list "gateway" "operator" "desk") -}}
  {{- $settings = merge $settings (dict
      "TLS_BY_PROXY" true "BINARY_TLS_BY_PROXY" true "FIX_TLS_BY_PROXY" true
      "MARKET_DATA_FEED" (include "exchange.addresses" (list $ "market-data" 9050))
      "MARKET_DATA_STATUS" (include "exchange.addresses" (list $ "market-data" (get $processes "market-data").port))
      "LEDGER_STATUS" (include "exchange.addresses" (list $ "ledger" $processes.ledger.port))
      "ACCOUNTS_STATUS" (include "exchange.addresses" (list $ "accounts" $processes.accounts.port))) -}}
{{- end -}}
{{- if and (has $name (list "ledger" "operator")) (get $processes "decoin-gate").replicas -}}
  {{- $_ := set $settings "DECOIN_GATE_URL" (printf "http://%s" (include "exchange.addresses" (list $ "decoin-gate" 11081))) -}}
{{- end -}}
{{- if eq $name "operator" -}}
  {{- $_ := set $settings "BACKUP_STATUS" (include "exchange.addresses" (list $ "backups" $processes.backups.port) | default "none") -}}
{{- end -}}
{{- if has $name (list "operator" "desk") -}}
  {{- $_ := set $settings "GATEWAY_STATUS" (include "exchange.addresses" (list $ "gateway" $processes.gateway.port)) -}}
{{- else if eq $name "accounts" -}}
  {{- $_ := set $settings "PUBLIC_URL" $public -}}
{{- else if and (eq $name "backups") (include "exchange.hasBucket" $) -}}
  {{- $_ := set $settings "BACKUP_POSTGRES" "external" -}}
{{- end -}}
{{- $settings = mergeOverwrite $settings $.Values.settings -}}
{{- /* It learns nothing of the internal network. */ -}}
{{- if eq $name "webhooks" -}}
  {{- $settings = merge (dict "WEBHOOKS_GATEWAY_URL" $public) (pick $settings "JVM_PROFILE" "OTHER_HEAP_MB" "LOG_FORMAT" "LOG_LEVEL") -}}
{{- end -}}
{{- $settings = mergeOverwrite $settings ($process.settings | default dict) -}}
{{- /* A pod that is made anew has another address, which Java would not learn for 30 s. While DNS fails, Java 21 and later
       keep a name's last address for a day. */ -}}
{{- $dns := "-Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1 -Dsun.net.inetaddr.stale.ttl=86400" -}}
{{- $_ := set $settings "EXCHANGE_JAVA_OPTS" (trim (printf "%s %s" $dns ($settings.EXCHANGE_JAVA_OPTS | default ""))) -}}
{{- toYaml $settings -}}
{{- end -}}

{{/* A value as a quoted string. Helm reads every number as a float, and would print a million as 1e+06. */}}
{{- define "exchange.quote" -}}
{{ kindIs "float64" . | ternary (toJson .) (toString .) | quote }}
{{- end -}}
