{{- if include "exchange.isGuarded" . }}
{{- $policy := printf "%s.%s.update-guard" .Release.Name .Release.Namespace }}
# A StatefulSet with parallel pod management updates its next pod even if another one is down, and it ignores disruption
# budgets. This policy refuses that deletion, and the controller retries it until all pods are available.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $policy }}
  # Once the last binding of such a policy is deleted, an API server does not watch StatefulSets again until it restarts.
  # The policy and the nodes' binding therefore outlive the release. They have no effect without its pods.
  annotations: {helm.sh/resource-policy: keep}
spec:
  # A fault in the policy must not make pods impossible to delete.
  failurePolicy: Ignore
  paramKind: {apiVersion: apps/v1, kind: StatefulSet}
  matchConstraints:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: {{ quote .Release.Namespace }}}
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [DELETE]}
  variables:
    - name: isServing
      expression: >-
        !has(oldObject.metadata.deletionTimestamp) && has(oldObject.status.conditions)
        && oldObject.status.conditions.exists(condition, condition.type == 'Ready' && condition.status == 'True')
    - name: isWanted
      expression: >-
        int(oldObject.metadata.labels['apps.kubernetes.io/pod-index']) < params.spec.replicas
        && !has(params.metadata.deletionTimestamp)
    # The controller's name depends on the cluster, and the StatefulSet that the policy sees can lag, so both are checked.
    - name: isUpdate
      expression: >-
        request.userInfo.username == 'system:serviceaccount:kube-system:statefulset-controller'
        || params.spec.updateStrategy.type == 'RollingUpdate'
        && (params.metadata.generation != params.status.observedGeneration
        || oldObject.metadata.labels['controller-revision-hash'] != params.status.updateRevision)
  validations:
    - expression: >-
        !(variables.isServing && variables.isWanted && variables.isUpdate)
        || params.status.availableReplicas >= params.spec.replicas
      message: the update waits until every pod of this StatefulSet is available; repair or delete the one that is not
{{- range $name, $process := include "exchange.processes" . | fromYaml }}
{{- if and (gt (int $process.replicas) 1) (ne $name "operator") }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}.{{ $policy }}
  {{- if eq $name "node" }}
  annotations: {helm.sh/resource-policy: keep}
  {{- end }}
spec:
  policyName: {{ $policy }}
  validationActions: [Deny]
  paramRef:
    name: {{ $.Release.Name }}-{{ $name }}
    namespace: {{ quote $.Release.Namespace }}
    parameterNotFoundAction: Allow
  matchResources:
    objectSelector:
      matchLabels: {{ include "exchange.labels" (list $ $name) | fromYaml | toJson }}
{{- end }}
{{- end }}
{{- end }}
