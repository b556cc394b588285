{{- if .Values.prometheusRule.enabled }}
{{- $compact := .Values.prometheusRule.compact }}
{{- if not (kindIs "bool" $compact) }}
{{- $compact = not (empty ((include "quorumwatch.userConfig" . | fromYaml).notify | default dict).alertmanagers) }}
{{- end }}
{{- $file := $compact | ternary "files/compact-rules.yaml" "files/rules.yaml" }}
{{- $rules := .Values.prometheusRule.rules | default (.Files.Get $file) | fromYaml }}
{{- if not $rules.groups }}{{ fail "prometheusRule.rules must be the output of quorumwatch generate rules" }}{{ end }}
{{- if not .Values.prometheusRule.rules }}
{{- include "quorumwatch.dropUnusedRules" (dict "root" . "group" (first $rules.groups)) }}
{{- include "quorumwatch.mapSeverities" (dict "root" . "group" (first $rules.groups)) }}
{{- end }}
{{- include "quorumwatch.labelAgentAbsent" (dict "root" . "groups" $rules.groups) }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "quorumwatch.metadata" . | nindent 2 }}
    {{- with .Values.prometheusRule.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- toYaml $rules | nindent 2 }}
{{- end }}
