{{/* A StatefulSet's name is limited to 52 characters, because it becomes part of a label value. */}}
{{- define "quorumwatch.name" -}}
{{- $name := contains .Chart.Name .Release.Name | ternary .Release.Name (printf "%s-%s" .Release.Name .Chart.Name) -}}
{{- .Values.fullnameOverride | default $name | replace "." "-" | trunc 52 | trimAll "-" -}}
{{- end }}

{{- define "quorumwatch.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "quorumwatch.labels" -}}
{{ include "quorumwatch.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* Ends inside "labels", so that callers can add more. */}}
{{- define "quorumwatch.metadata" -}}
name: {{ include "quorumwatch.name" . }}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "quorumwatch.labels" . | nindent 2 }}
{{- end }}

{{/* A web configuration can require credentials that the kubelet does not have. */}}
{{- define "quorumwatch.probe" -}}
{{- if or (get .http "web-config-file") (get .http "web_config_file") -}}
tcpSocket: {port: http}
{{- else -}}
httpGet: {path: {{ .path }}, port: http}
{{- end }}
timeoutSeconds: 5
{{- end }}
