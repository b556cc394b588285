{{- /* An upgrade with --reuse-values from an older chart has no defaults for these values. */}}
{{- $dashboard := .Values.dashboard | default dict }}
{{- if $dashboard.enabled }}
{{- $metadata := include "quorumwatch.metadata" . | fromYaml }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $metadata.name }}-dashboard
  namespace: {{ $dashboard.namespace | default .Release.Namespace | quote }}
  labels:
    {{- merge $metadata.labels ($dashboard.labels | default (dict "grafana_dashboard" "1")) | toYaml | nindent 4 }}
  {{- with $dashboard.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
data:
  quorumwatch.json: {{ $dashboard.json | default (.Files.Get "files/dashboard.json") | quote }}
{{- end }}
