{{- if not .Values.restoreStage }}
{{- $labels := include "exchange.labels" (list . "setup") | fromYaml | toJson }}
{{- $pod := include "exchange.pod" (list . "operator" (list "give-roles" "start" "/data/secrets")) }}
# Genesis, and roles for new keys. No hook: Helm runs those once the gateways are ready, which wait for this.
apiVersion: batch/v1
kind: Job
metadata:
  # A Job's pod is immutable, so each change needs a new name. Under 'helm template' the revision is always 1.
  name: {{ .Release.Name }}-setup-{{ list $pod .Values.processes.operator.secrets .Release.Revision | toJson | sha256sum | trunc 10 }}
  labels: {{ $labels }}
spec:
  backoffLimit: 20
  template:
    metadata:
      labels: {{ $labels }}
    spec:
      restartPolicy: OnFailure
      {{- $pod | nindent 6 }}
{{- end }}
