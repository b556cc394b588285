{{- if include "quorumwatch.hasFleet" . }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "quorumwatch.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  {{- if semverCompare ">=1.27-0" .Capabilities.KubeVersion.Version }}
  # Agents that crash at their start would otherwise block every drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  {{- end }}
  selector:
    matchLabels:
      {{- include "quorumwatch.selector" . | nindent 6 }}
{{- end }}
