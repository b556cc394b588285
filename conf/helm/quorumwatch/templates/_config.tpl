{{- define "quorumwatch.userConfig" -}}
{{- $config := .Values.config | default dict | deepCopy -}}
{{- if kindIs "string" $config -}}
  {{- $config = fromYaml $config -}}
  {{- with $config.Error }}{{ fail (printf "config is not a YAML mapping: %s" .) }}{{ end -}}
{{- end -}}
{{- if not $config.clusters }}{{ fail "config.clusters is required: list the clusters to monitor" }}{{ end -}}
{{- toYaml $config -}}
{{- end }}

{{/* The user's configuration, with the settings that must match the pod. */}}
{{- define "quorumwatch.config" -}}
{{- $config := include "quorumwatch.userConfig" . | fromYaml -}}
{{- if $config.fleet }}{{ fail "config.fleet is set by the chart: use the fleet values instead" }}{{ end -}}
{{- $agent := omit ($config.agent | default dict) "journal_directory" -}}
{{- $_ := set $config "agent" (set $agent "journal-directory" "/var/lib/quorumwatch/journal") -}}
{{- $host := empty (include "quorumwatch.loopbackOnly" .) | ternary "0.0.0.0" "127.0.0.1" -}}
{{- $_ = set $config "http" (set ($config.http | default dict) "listen" (printf "%s:9745" $host)) -}}
{{- with include "quorumwatch.healthPort" . -}}
  {{- $_ = set $config "http" (set (omit $config.http "health_listen") "health-listen" (printf "0.0.0.0:%s" .)) -}}
{{- end -}}
{{- if not (or (get $config.http "external-url") (get $config.http "external_url")) -}}
  {{- $ingress := printf "%s://%s" (empty .Values.ingress.tlsSecret | ternary "http" "https") .Values.ingress.host -}}
  {{- /* A pod's host name resolves nowhere, so without an Ingress, links use the port-forward address. */ -}}
  {{- $_ = set $config.http "external-url" (.Values.ingress.enabled | ternary $ingress "http://localhost:9745") -}}
{{- end -}}
{{- if ne .Values.clusterDomain "cluster.local" -}}
  {{- range (kindIs "slice" $config.clusters | ternary $config.clusters (list $config.clusters)) -}}
    {{- $pods := get (.discover | default dict) "kubernetes" -}}
    {{- if and $pods (not $pods.host) (not $pods.kubeconfig) }}{{ $_ = set $pods "host" (printf "{svc}.%s" $.Values.clusterDomain) }}{{ end -}}
  {{- end -}}
{{- end -}}
{{- if include "quorumwatch.hasFleet" . -}}
  {{- if $agent.id }}{{ fail "remove config.agent.id: each agent of a fleet is named after its pod. For a single agent, set fleet.enabled=false" }}{{ end -}}
  {{- $_ = set $config "fleet" (include "quorumwatch.fleet" . | fromYaml) -}}
{{- end -}}
{{- if $config.guard }}{{ fail "config.guard is set by the chart: use the guard values instead" }}{{ end -}}
{{- if .Values.guard.enabled -}}
  {{- $_ = set $config "guard" (include "quorumwatch.guard" . | fromYaml) -}}
{{- end -}}
{{- toYaml $config -}}
{{- end }}

{{- define "quorumwatch.fleet" -}}
{{- $fleet := .Values.fleet -}}
{{- if gt (int $fleet.replicas) (int $fleet.agents) }}{{ fail "fleet.replicas must not exceed fleet.agents" }}{{ end -}}
{{- if and $fleet.tlsSecret $fleet.insecurePlaintext -}}
  {{- fail "set only one of fleet.tlsSecret and fleet.insecurePlaintext" -}}
{{- end -}}
listen: 0.0.0.0:5701
peers: {{ include "quorumwatch.name" . }}-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- with $fleet.allow }}
allow: {{ toJson . }}
{{- end }}
size: {{ $fleet.agents }}
replicas: {{ $fleet.replicas }}
{{- if not $fleet.insecurePlaintext }}
tls:
  ca-file: /etc/quorumwatch/fleet/ca.crt
  cert-file: /etc/quorumwatch/fleet/tls.crt
  key-file: /etc/quorumwatch/fleet/tls.key
{{- else }}
insecure-plaintext: true
{{- end }}
{{- end }}

{{/* A new label changes how Alertmanager routes and identifies alerts, so an upgrade does not add it unasked. */}}
{{- define "quorumwatch.namespaceEnv" -}}
{{- $enabled := .Values.namespaceLabel -}}
{{- if kindIs "invalid" $enabled -}}
  {{- $installed := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "quorumwatch.name" .) -}}
  {{- $enabled = or .Release.IsInstall (contains "QUORUMWATCH_NAMESPACE" (toJson $installed.spec)) -}}
{{- end -}}
{{- $enabled | ternary (list (dict "name" "QUORUMWATCH_NAMESPACE" "value" .Release.Namespace)) list | toYaml -}}
{{- end }}
