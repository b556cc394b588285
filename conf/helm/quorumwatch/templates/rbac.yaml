{{- $namespaces := dict }}
{{- $guarded := list }}
{{- range (include "quorumwatch.pods" . | fromYaml) }}
{{- $_ := set $namespaces .namespace true }}
{{- if .guarded }}{{ $guarded = append $guarded .namespace | uniq }}{{ end }}
{{- end }}
{{- if and .Values.rbac.create $namespaces }}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "quorumwatch.metadata" . | nindent 2 }}
{{- range $namespace, $_ := $namespaces }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "quorumwatch.sharedMetadata" $ | nindent 2 }}
  namespace: {{ quote $namespace }}
rules:
  - {apiGroups: [""], resources: [pods], verbs: [list, watch]}
  - {apiGroups: [apps], resources: [statefulsets], verbs: [get]}
  {{- if has $namespace $guarded }}
  - {apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [list]}
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [get]}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "quorumwatch.sharedMetadata" $ | nindent 2 }}
  namespace: {{ quote $namespace }}
{{ include "quorumwatch.binding" (dict "root" $ "kind" "Role") }}
{{- end }}
{{- with $guarded }}
---
# A Role would be deleted with the namespace, just when the guard must see that it is terminating.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  {{- include "quorumwatch.sharedMetadata" $ | nindent 2 }}
rules:
  - {apiGroups: [""], resources: [namespaces], resourceNames: {{ toJson . }}, verbs: [get]}
  - {apiGroups: [""], resources: [nodes], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  {{- include "quorumwatch.sharedMetadata" $ | nindent 2 }}
{{ include "quorumwatch.binding" (dict "root" $ "kind" "ClusterRole") }}
{{- end }}
{{- end }}
