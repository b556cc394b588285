{{- if include "quorumwatch.hasFleet" . }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "quorumwatch.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "quorumwatch.selector" . | nindent 6 }}
{{- end }}
