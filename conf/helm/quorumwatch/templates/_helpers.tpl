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

{{/* Not empty if the HTTP port stays on loopback: it would be open on the node, and nothing asks for it. */}}
{{- define "quorumwatch.loopbackOnly" -}}
{{- $http := (include "quorumwatch.userConfig" . | fromYaml).http | default dict -}}
{{- $published := or .Values.serviceMonitor.enabled .Values.ingress.enabled (ne .Values.service.type "ClusterIP") -}}
{{- $protected := or (get $http "web-config-file") (get $http "web_config_file") -}}
{{- if and .Values.hostNetwork (not (or .Values.exposeHttpOnHost $published $protected)) }}true{{ end -}}
{{- end }}

{{/* Empty while the port is off. The kubelet cannot probe loopback. An upgrade with --reuse-values lacks the defaults. */}}
{{- define "quorumwatch.healthPort" -}}
{{- $values := .Values.healthPort | default dict -}}
{{- if or $values.enabled (include "quorumwatch.loopbackOnly" .) -}}
  {{- $port := $values.port | default 9747 | int -}}
  {{- if not $values.enabled -}}
    {{- /* A load balancer may already use the port that the configuration names. */ -}}
    {{- $http := (include "quorumwatch.userConfig" . | fromYaml).http | default dict -}}
    {{- $configured := or (get $http "health-listen") (get $http "health_listen") | toString -}}
    {{- $port = regexFind ":[0-9]+$" $configured | trimPrefix ":" | int | default $port -}}
  {{- end -}}
  {{- if has $port (list 9745 5701 5801 (include "quorumwatch.guardPort" . | int)) -}}
    {{- fail (printf "healthPort.port must not be %d, which the agent uses for something else" $port) -}}
  {{- end -}}
  {{- $port -}}
{{- end -}}
{{- end }}

{{/* A web configuration can require credentials that the kubelet does not have. */}}
{{- define "quorumwatch.probe" -}}
{{- if .healthPort -}}
httpGet: {path: {{ .path }}, port: health}
{{- else if or (get .http "web-config-file") (get .http "web_config_file") -}}
tcpSocket: {port: http}
{{- else -}}
httpGet: {path: {{ .path }}, port: http}
{{- end }}
timeoutSeconds: 5
{{- end }}

{{/* The data of a TLS Secret: what is "kept" from the installed one, or else a new CA and a certificate for servers and clients. */}}
{{- define "quorumwatch.certificate" -}}
{{- if hasKey .kept "tls.crt" -}}
  {{- omit .kept "token" | toYaml -}}
{{- else -}}
  {{- $ca := genCA (printf "%s-ca" (trunc 61 .name)) 3650 -}}
  {{- $issued := genSignedCert .name nil (list .host) 3650 $ca -}}
  {{- dict "ca.crt" (b64enc $ca.Cert) "tls.crt" (b64enc $issued.Cert) "tls.key" (b64enc $issued.Key) | toYaml -}}
{{- end -}}
{{- end }}

{{/* A single agent's drain would release every eviction, so an enforcing guard gets a fleet by default. */}}
{{- define "quorumwatch.hasFleet" -}}
{{- $default := and .Values.guard.enabled (eq .Values.guard.mode "enforce") -}}
{{- if kindIs "bool" .Values.fleet.enabled | ternary .Values.fleet.enabled $default }}true{{ end -}}
{{- end -}}

{{- define "quorumwatch.fleetSecret" -}}
{{- .Values.fleet.tlsSecret | default (printf "%s-fleet-tls" (include "quorumwatch.name" .)) -}}
{{- end }}
