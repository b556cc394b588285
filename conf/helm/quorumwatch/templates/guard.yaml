{{- if .Values.guard.enabled }}
{{- $guard := .Values.guard }}
{{- $name := printf "%s-guard" (include "quorumwatch.name" .) }}
{{- $host := printf "%s.%s.svc" $name .Release.Namespace }}
{{- $guarded := list }}
{{- $namespaces := list }}
{{- range (include "quorumwatch.pods" . | fromYaml) }}
{{- if .guarded }}{{ $guarded = append $guarded . }}{{ $namespaces = append $namespaces .namespace | uniq }}{{ end }}
{{- end }}
{{- $secret := lookup "v1" "Secret" .Release.Namespace $name }}
{{- $kept := $secret.data | default dict }}
{{- $data := dict "token" ($guard.token | b64enc | default $kept.token | default (randAlphaNum 40 | lower | b64enc)) }}
{{- if not (include "quorumwatch.guardTlsSecret" .) }}
{{- $data = merge $data (include "quorumwatch.certificate" (dict "name" $name "host" $host "kept" $kept) | fromYaml) }}
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  {{- include "quorumwatch.guardMetadata" . | nindent 2 }}
data:
  {{- toYaml $data | nindent 2 }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "quorumwatch.guardMetadata" . | nindent 2 }}
spec:
  selector:
    {{- include "quorumwatch.selector" . | nindent 4 }}
  ports:
    - {name: guard, port: 443, targetPort: guard}
{{- if $guard.certManager.enabled }}
{{- if not $guard.certManager.issuerRef }}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  {{- include "quorumwatch.guardMetadata" . | nindent 2 }}
spec:
  selfSigned: {}
{{- end }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  {{- include "quorumwatch.guardMetadata" . | nindent 2 }}
spec:
  secretName: {{ $name }}-tls
  commonName: quorumwatch-guard
  dnsNames: [{{ $host }}]
  {{- if not $guard.certManager.issuerRef }}
  # A self-signed certificate is its own CA. After a renewal, calls fail until the kubelet has updated the agent's copy.
  duration: 87600h
  {{- end }}
  issuerRef: {{ $guard.certManager.issuerRef | default (dict "name" $name) | toJson }}
{{- end }}
---
{{- $path := printf "/admit/%s" (b64dec $data.token) }}
{{- range $guarded }}{{ $path = printf "%s/%s" $path (include "quorumwatch.coverage" .) }}{{ end }}
{{- /* The API server uses a new path at once, whereas the agents get a new configuration up to two minutes later. */}}
{{- if eq $guard.mode "enforce" }}{{ $path = printf "%s/enforce" $path }}{{ end }}
{{- $client := dict "service" (dict "name" $name "namespace" .Release.Namespace "path" $path) }}
{{- with get $data "ca.crt" }}{{ $_ := set $client "caBundle" . }}{{ end }}
{{- if $guard.tlsSecret }}{{ $_ := set $client "caBundle" (include "quorumwatch.guardCa" .) }}{{ end }}
{{- $policy := eq $guard.mode "warn" | ternary "Ignore" ($guard.failurePolicy | default "Ignore") }}
{{- $common := dict "admissionReviewVersions" (list "v1") "sideEffects" "NoneOnDryRun" "clientConfig" $client "timeoutSeconds" $guard.timeoutSeconds }}
{{- $conditions := semverCompare ">=1.28.0-0" .Capabilities.KubeVersion.Version }}
{{- $deletions := list (dict "name" "delete" "policy" $policy) }}
{{- if include "quorumwatch.holdsRollouts" . }}
{{- /* The StatefulSet controller retries after an error. An operator may give up, and pod garbage collection must not depend on an agent. */}}
{{- $deletions = list (dict "name" "delete" "policy" "Ignore" "caller" "!=") (dict "name" "rollout" "policy" "Fail" "caller" "==") }}
{{- end }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  {{- include "quorumwatch.sharedMetadata" . | nindent 2 }}
  annotations:
    # AKS would add to each namespaceSelector, and Helm 4 then refuses to upgrade. The selectors already name their namespaces.
    admissions.enforcer/disabled: "true"
    {{- if $guard.certManager.enabled }}
    cert-manager.io/inject-ca-from: {{ .Release.Namespace }}/{{ $name }}
    {{- end }}
webhooks:
  {{- range $index, $pods := $guarded }}
  {{- range $deletion := $deletions }}
  - name: {{ $deletion.name }}-{{ $index }}.guard.quorumwatch.io
    failurePolicy: {{ $deletion.policy }}
    {{- toYaml $common | nindent 4 }}
    rules:
      - {apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [pods]}
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: {{ quote $pods.namespace }}}
    objectSelector:
      matchExpressions:
        - {key: app.kubernetes.io/name, operator: NotIn, values: [{{ $.Chart.Name }}]}
        {{- include "quorumwatch.expressions" $pods.selector | indent 8 }}
    {{- if $conditions }}
    # These hold even with failurePolicy Fail and a dead agent.
    matchConditions:
      - name: not-terminating
        expression: "!has(oldObject.metadata.deletionTimestamp)"
      - name: not-ended
        expression: "!has(oldObject.status) || !has(oldObject.status.phase) || !(oldObject.status.phase in ['Failed', 'Succeeded'])"
      # Agents that share the members' namespace are deleted with it.
      - name: not-namespace-deletion
        expression: "request.userInfo.username != 'system:serviceaccount:kube-system:namespace-controller'"
      - name: no-override
        expression: >-
          !has(oldObject.metadata.annotations) || !oldObject.metadata.annotations.exists(key,
          key == 'quorumwatch.io/allow-deletion' && oldObject.metadata.annotations[key] == 'true')
      {{- with $deletion.caller }}
      - name: caller
        expression: "request.userInfo.username {{ . }} 'system:serviceaccount:kube-system:statefulset-controller'"
      {{- end }}
    {{- end }}
  {{- end }}
  {{- end }}
  # An eviction carries no labels, so it can be selected only by namespace and name.
  - name: evict.guard.quorumwatch.io
    failurePolicy: {{ $policy }}
    {{- toYaml $common | nindent 4 }}
    rules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods/eviction]}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: In, values: {{ toJson $namespaces }}}
    {{- if $conditions }}
    matchConditions:
      - name: not-an-agent
        expression: "!request.name.matches('^{{ include "quorumwatch.name" . }}-[0-9]+$')"
    {{- end }}
{{- end }}
