{{/* It always names the clusters, so that the agent guards exactly those that the webhook covers. */}}
{{- define "quorumwatch.guard" -}}
{{- $guard := .Values.guard -}}
{{- $names := list -}}
{{- range $name, $pods := include "quorumwatch.pods" . | fromYaml -}}
  {{- if $pods.guarded }}{{ $names = append $names $name }}{{ end -}}
{{- end -}}
{{- range $guard.clusters -}}
  {{- if not (has . $names) }}{{ fail (printf "guard.clusters names %s, which is not a cluster with discover.kubernetes" .) }}{{ end -}}
{{- end -}}
{{- if not $names }}{{ fail "guard.enabled needs a cluster with discover.kubernetes and no kubeconfig" }}{{ end -}}
listen: 0.0.0.0:{{ include "quorumwatch.guardPort" . }}
cert-file: /etc/quorumwatch/guard/tls.crt
key-file: /etc/quorumwatch/guard/tls.key
token-file: /etc/quorumwatch/guard/token
mode: {{ $guard.mode }}
reserve-for: {{ quote $guard.reserveFor }}
clusters: {{ toJson $names }}
{{- with $guard.clientCaFile }}
client-ca-file: {{ quote . }}
{{- end }}
{{- end }}

{{/* An upgrade with --reuse-values gets no new defaults. */}}
{{- define "quorumwatch.guardPort" -}}
{{- $port := .Values.guard.port | default 9746 | int -}}
{{- if has $port (list 9745 5701 5801) }}{{ fail (printf "guard.port must not be %d, which the agent uses for something else" $port) }}{{ end -}}
{{- $port -}}
{{- end }}

{{/* The Secret with the guard's certificate; empty if the chart generates one. */}}
{{- define "quorumwatch.guardTlsSecret" -}}
{{- $guard := .Values.guard -}}
{{- if and $guard.tlsSecret $guard.certManager.enabled }}{{ fail "set only one of guard.tlsSecret and guard.certManager.enabled" }}{{ end -}}
{{- if and $guard.caBundle (not $guard.tlsSecret) }}{{ fail "guard.caBundle needs guard.tlsSecret" }}{{ end -}}
{{- $guard.certManager.enabled | ternary (printf "%s-guard-tls" (include "quorumwatch.name" .)) ($guard.tlsSecret | default "") -}}
{{- end }}

{{/* The CA of guard.tlsSecret in base64. Without it the API server could not call the webhook, and Ignore would allow everything. */}}
{{- define "quorumwatch.guardCa" -}}
{{- $guard := .Values.guard -}}
{{- $ca := $guard.caBundle | default "" | b64enc -}}
{{- if not $ca }}{{ $ca = dig "data" "ca.crt" "" (lookup "v1" "Secret" .Release.Namespace $guard.tlsSecret) }}{{ end -}}
{{- if not (contains "-----BEGIN CERTIFICATE-----" (b64dec $ca)) -}}
  {{- fail (printf "guard.tlsSecret needs its CA in PEM format: set guard.caBundle, or add ca.crt to the Secret %s before you run helm install or upgrade" $guard.tlsSecret) -}}
{{- end -}}
{{- $ca -}}
{{- end }}

{{/* The discover.kubernetes settings in this Kubernetes cluster, by the watched cluster's name, each with "guarded". */}}
{{- define "quorumwatch.pods" -}}
{{- $config := include "quorumwatch.userConfig" . | fromYaml -}}
{{- $guard := .Values.guard -}}
{{- $all := dict -}}
{{- range (kindIs "slice" $config.clusters | ternary $config.clusters (list $config.clusters)) -}}
  {{- $pods := get (.discover | default dict) "kubernetes" -}}
  {{- $chosen := and $guard.enabled (has (toString .name) ($guard.clusters | default list)) -}}
  {{- if and $pods $pods.kubeconfig $chosen -}}
    {{- fail (printf "guard.clusters names %v, which has a kubeconfig: the webhook covers only this Kubernetes cluster" .name) -}}
  {{- else if and $pods (not $pods.kubeconfig) -}}
    {{- if or (not $pods.namespace) (not $pods.selector) (contains "${" (toJson (pick $pods "namespace" "selector"))) -}}
      {{- fail (printf "discover.kubernetes of %s needs a namespace and a selector, without variables" .name) -}}
    {{- end -}}
    {{- $guarded := or $chosen (and $guard.enabled (not $guard.clusters)) -}}
    {{- $_ := set $all (toString .name) (dict "namespace" (toString $pods.namespace) "selector" $pods.selector "guarded" $guarded) -}}
  {{- end -}}
{{- end -}}
{{- toYaml $all -}}
{{- end }}

{{/* Identifies a cluster's pods in the webhook's path, so that an agent notices a cluster that it has not loaded. See Coverage.key. */}}
{{- define "quorumwatch.coverage" -}}
{{ .namespace }}.{{ regexFindAll `[\w./-]+` (toJson .selector) -1 | sortAlpha | join " " | sha256sum | trunc 12 }}
{{- end }}

{{/* A selector, as a mapping or in the syntax of kubectl, as a list of match expressions. */}}
{{- define "quorumwatch.expressions" -}}
{{- if kindIs "map" . -}}
  {{- /* quote would print a large number with an exponent. */ -}}
  {{- range $key, $value := . }}
- {key: {{ quote $key }}, operator: In, values: [{{ toJson $value | trimAll "\"" | quote }}]}
  {{- end -}}
{{- else -}}
  {{- range regexFindAll `[^,(]+(\([^)]*\))?` . -1 -}}
    {{- $words := regexFindAll `[\w./-]+` . -1 -}}
    {{- if contains "(" . }}
- {key: {{ first $words | quote }}, operator: {{ eq (index $words 1) "notin" | ternary "NotIn" "In" }}, values: {{ slice $words 2 | toJson }}}
    {{- else if contains "=" . }}
- {key: {{ first $words | quote }}, operator: {{ contains "!=" . | ternary "NotIn" "In" }}, values: {{ rest $words | default (list "") | toJson }}}
    {{- else if $words }}
- {key: {{ first $words | quote }}, operator: {{ contains "!" . | ternary "DoesNotExist" "Exists" }}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* Objects outside the release's namespace carry its name, so that releases in two namespaces do not collide. */}}
{{- define "quorumwatch.sharedMetadata" -}}
name: {{ include "quorumwatch.name" . }}-{{ .Release.Namespace }}
labels:
  {{- include "quorumwatch.labels" . | nindent 2 }}
{{- end }}

{{- define "quorumwatch.binding" -}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: {{ .kind }}, name: {{ include "quorumwatch.name" .root }}-{{ .root.Release.Namespace }}}
subjects:
  - {kind: ServiceAccount, name: {{ include "quorumwatch.name" .root }}, namespace: {{ quote .root.Release.Namespace }}}
{{- end }}

{{- define "quorumwatch.guardMetadata" -}}
name: {{ include "quorumwatch.name" . }}-guard
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "quorumwatch.labels" . | nindent 2 }}
{{- end }}

{{/* Not empty if the StatefulSet controller gets webhooks of its own, which fail closed. They need match conditions. */}}
{{- define "quorumwatch.holdsRollouts" -}}
{{- if and (eq .Values.guard.mode "enforce") (not .Values.guard.failurePolicy) (semverCompare ">=1.28.0-0" .Capabilities.KubeVersion.Version) }}true{{ end }}
{{- end }}
