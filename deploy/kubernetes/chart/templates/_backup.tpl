{{/* Not empty if pgBackRest backs PostgreSQL up to a bucket. */}}
{{- define "exchange.hasBucket" -}}
{{- if (.Values.postgres.backup).bucket -}}
{{- if .Values.postgres.host }}{{ fail "postgres.backup needs CloudNativePG: remove it, or postgres.host" }}{{ end -}}
true
{{- end -}}
{{- end -}}

{{/* The environment with which the backups process reads the repository that postgres-backup.yaml writes. */}}
{{- define "exchange.repositoryVariables" -}}
{{- $backup := .Values.postgres.backup -}}
# Only the user postgres can read Debian's default file, and pgBackRest fails on one that it cannot read.
- {name: PGBACKREST_CONFIG, value: /dev/null}
- {name: PGBACKREST_STANZA, value: {{ .Release.Name }}-postgres}
- {name: PGBACKREST_REPO1_TYPE, value: s3}
- {name: PGBACKREST_REPO1_PATH, value: {{ quote $backup.path }}}
- {name: PGBACKREST_REPO1_S3_BUCKET, value: {{ quote $backup.bucket }}}
- {name: PGBACKREST_REPO1_S3_ENDPOINT, value: {{ quote $backup.endpoint }}}
- {name: PGBACKREST_REPO1_S3_REGION, value: {{ quote $backup.region }}}
- {name: PGBACKREST_REPO1_S3_URI_STYLE, value: {{ quote $backup.uriStyle }}}
- {name: PGBACKREST_REPO1_STORAGE_VERIFY_TLS, value: {{ ternary "y" "n" $backup.verifyTls | quote }}}
- {name: PGBACKREST_REPO1_S3_KEY, valueFrom: {secretKeyRef: {name: {{ .Release.Name }}-bucket, key: access-key-id}}}
- {name: PGBACKREST_REPO1_S3_KEY_SECRET, valueFrom: {secretKeyRef: {name: {{ .Release.Name }}-bucket, key: secret-access-key}}}
{{- end -}}
