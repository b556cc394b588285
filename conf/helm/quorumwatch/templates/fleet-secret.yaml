{{- if and (include "quorumwatch.hasFleet" .) (not .Values.fleet.tlsSecret) (not .Values.fleet.insecurePlaintext) }}
{{- if and .Values.guard.enabled .Values.guard.token }}
  {{- fail "guard.token is for tools that cannot keep generated secrets, and the fleet's CA would change at each rendering too: set fleet.tlsSecret, or fleet.enabled=false" }}
{{- end }}
{{- $name := include "quorumwatch.fleetSecret" . }}
{{- $host := printf "%s-headless.%s.svc" (include "quorumwatch.name" .) .Release.Namespace }}
{{- $kept := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
# The fleet accepts every certificate of its CA, so it does not share the guard's.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "quorumwatch.labels" . | nindent 4 }}
data:
  {{- include "quorumwatch.certificate" (dict "name" $name "host" $host "kept" $kept) | nindent 2 }}
{{- end }}
