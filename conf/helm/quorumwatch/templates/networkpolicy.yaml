{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "quorumwatch.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "quorumwatch.selector" . | nindent 6 }}
  policyTypes: [Ingress{{ if .Values.networkPolicy.egress }}, Egress{{ end }}]
  ingress:
    {{- with .Values.networkPolicy.httpFrom }}
    - ports: [{port: 9745}]
      from:
        {{- toYaml . | nindent 8 }}
    {{- end }}
    {{- if include "quorumwatch.hasFleet" . }}
    - ports: [{port: 5701}, {port: 5801}]
      from:
        - podSelector:
            matchLabels:
              {{- include "quorumwatch.selector" . | nindent 14 }}
        {{- range .Values.fleet.allow }}
        - ipBlock: {cidr: {{ quote . }}}
        {{- end }}
    {{- end }}
    {{- if .Values.guard.enabled }}
    # The API server's address is not known to the chart. The port requires the guard's token.
    - ports: [{port: {{ include "quorumwatch.guardPort" . }}}]
    {{- end }}
  {{- if .Values.networkPolicy.egress }}
  egress:
    - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
    {{- if include "quorumwatch.hasFleet" . }}
    - ports: [{port: 5701}, {port: 5801}]
      to:
        - podSelector:
            matchLabels:
              {{- include "quorumwatch.selector" . | nindent 14 }}
    {{- end }}
    {{- toYaml .Values.networkPolicy.egress | nindent 4 }}
  {{- end }}
{{- end }}
