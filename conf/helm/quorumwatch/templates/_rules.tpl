{{/*
Removes the alerts that no configured profile can raise. In doubt an alert stays: a custom profile can use any condition, and
"thresholds" can switch on one that the profile does not have.
*/}}
{{- define "quorumwatch.dropUnusedRules" -}}
{{- $text := include "quorumwatch.config" .root -}}
{{- $config := fromYaml $text -}}
{{- $byProfile := .root.Files.Get "files/conditions.yaml" | fromYaml -}}
{{- $profiles := concat (list "agent") .root.Values.prometheusRule.extraProfiles -}}
{{- range (kindIs "slice" $config.clusters | ternary $config.clusters (list $config.clusters)) -}}
  {{- $profiles = append $profiles (toString .profile) -}}
{{- end -}}
{{- $keepAll := regexMatch "profile[-_]files" $text -}}
{{- $used := list -}}
{{- range $profiles -}}
  {{- $keepAll = or $keepAll (not (hasKey $byProfile .)) -}}
  {{- $used = concat $used (get $byProfile . | default list) -}}
{{- end -}}
{{- $kept := list -}}
{{- range .group.rules -}}
  {{- $condition := regexFind "{condition=\"[^\"]+" .expr | trimPrefix "{condition=\"" -}}
  {{- if or $keepAll (not $condition) (has $condition $used) (contains $condition (replace "_" "-" $text)) -}}
    {{- $kept = append $kept . -}}
  {{- end -}}
{{- end -}}
{{- $_ := set .group "rules" $kept -}}
{{- end }}

{{/* Applies notify.severity-labels to the built-in alerts, as "quorumwatch generate rules --config" does. */}}
{{- define "quorumwatch.mapSeverities" -}}
{{- $notify := (include "quorumwatch.userConfig" .root | fromYaml).notify | default dict -}}
{{- $configured := get $notify "severity-labels" | default (get $notify "severity_labels") | default dict -}}
{{- $values := dict -}}
{{- $branches := list -}}
{{- range $severity, $value := merge (pick $configured "info" "warning" "page" "critical") (dict "page" "critical") -}}
  {{- if not (regexMatch `^[\w-]+$` (toString $value)) -}}
    {{- fail (printf "with prometheusRule, config.notify.severity-labels.%s takes only letters, digits, _ and -" $severity) -}}
  {{- else if ne $severity (toString $value) -}}
    {{- $_ := set $values $severity (toString $value) -}}
    {{- $branches = append $branches (printf "if eq $labels.severity %q }}%v{{ else" $severity $value) -}}
  {{- end -}}
{{- end -}}
{{- $template := printf "{{ %s }}{{ $labels.severity }}{{ end }}" (join " " $branches) -}}
{{- range .group.rules -}}
  {{- if and $values .alert -}}
    {{- $own := get .labels "severity" -}}
    {{- $_ := set .labels "severity" (get $values $own | default $own | default $template) -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* The page for a dead agent comes from no series, so it has no namespace of its own for an AlertmanagerConfig to match. */}}
{{- define "quorumwatch.labelAgentAbsent" -}}
{{- $namespace := .root.Release.Namespace -}}
{{- if include "quorumwatch.namespaceEnv" .root | fromYamlArray -}}
  {{- range .groups -}}
    {{- range .rules -}}
      {{- if eq (toString .alert) "QuorumwatchAgentAbsent" -}}
        {{- $_ := set . "labels" (merge (.labels | default dict) (dict "namespace" $namespace)) -}}
      {{- end -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end }}
