{{- if include "exchange.hasBucket" . }}
{{- $name := printf "%s-postgres" .Release.Name }}
{{- $secret := printf "%s-bucket" .Release.Name }}
{{- $backup := .Values.postgres.backup }}
# CloudNativePG owns archive_command, so pgBackRest runs as its plugin.
apiVersion: pgbackrest.cnpg.opera.com/v1
kind: Archive
metadata:
  name: {{ $name }}
  # PostgreSQL outlives 'helm uninstall', and goes on archiving.
  annotations: {helm.sh/resource-policy: keep}
spec:
  configuration:
    compression: zst
    repositories:
      - bucket: {{ quote $backup.bucket }}
        endpointURL: {{ required "postgres.backup.endpoint: name the host of the bucket" $backup.endpoint | quote }}
        destinationPath: {{ quote $backup.path }}
        disableVerifyTLS: {{ not $backup.verifyTls }}
        encryption: aes-256-cbc
        # The plugin grants itself access only to the credentials' Secret, so the key must be in the same one.
        encryptionKey: {name: {{ $secret }}, key: backup.key}
        s3Credentials:
          region: {{ quote $backup.region }}
          uriStyle: {{ $backup.uriStyle }}
          accessKeyId: {name: {{ $secret }}, key: access-key-id}
          secretAccessKey: {name: {{ $secret }}, key: secret-access-key}
        retention: {full: {{ int $backup.keepFull }}, fullType: count}
    data: {immediateCheckpoint: true}
    # CloudNativePG writes the recovery settings itself, and those of pgBackRest would override them.
    restore: {additionalCommandArgs: [--type=preserve]}
    wal:
      archiveAdditionalCommandArgs:
        - --archive-push-queue-max={{ $backup.maxQueue }}
        # pgBackRest needs the data folder to measure the queue, and the plugin does not pass it.
        - --pg1-path=/var/lib/postgresql/data/pgdata
  instanceSidecarConfiguration:
    resources: {{ toJson $backup.resources }}
    {{ include "exchange.confinedContainer" . }}
{{- range $type, $schedule := $backup.schedules }}
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: {{ $name }}-{{ $type }}
spec:
  cluster: {name: {{ $name }}}
  schedule: {{ quote $schedule }}
  backupOwnerReference: self
  # The plugin cannot back up a replica.
  target: primary
  method: plugin
  pluginConfiguration: {name: pgbackrest.cnpg.opera.com, parameters: {type: {{ $type }}}}
{{- end }}
{{- end }}
