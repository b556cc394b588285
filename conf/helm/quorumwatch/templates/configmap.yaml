apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "quorumwatch.metadata" . | nindent 2 }}
data:
  quorumwatch.yaml: |
    {{- include "quorumwatch.config" . | nindent 4 }}
  {{- with .Values.files }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
