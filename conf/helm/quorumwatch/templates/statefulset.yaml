{{- $config := include "quorumwatch.config" . | fromYaml }}
{{- $fleet := not (empty (include "quorumwatch.hasFleet" .)) }}
{{- $pods := include "quorumwatch.pods" . | fromYaml }}
{{- $needsRestart := .Values.reloadOnChange | ternary (list $config.agent.id $config.http (omit ($config.fleet | default dict) "size" "allow")) (list $config .Values.files) }}
{{- $repository := required "image.repository is required: build conf/Containerfile and push it" .Values.image.repository -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "quorumwatch.metadata" . | nindent 2 }}
spec:
  serviceName: {{ include "quorumwatch.name" . }}-headless
  replicas: {{ $fleet | ternary .Values.fleet.agents 1 }}
  podManagementPolicy: Parallel
  {{- if $fleet }}
  # Lets a restarted agent take its clusters back before the next one stops.
  minReadySeconds: 30
  {{- end }}
  selector:
    matchLabels:
      {{- include "quorumwatch.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "quorumwatch.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        checksum/config: {{ toJson $needsRestart | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      automountServiceAccountToken: {{ not (empty $pods) }}
      {{- if $pods }}
      serviceAccountName: {{ .Values.rbac.create | ternary (include "quorumwatch.name" .) .Values.rbac.serviceAccountName | quote }}
      {{- end }}
      enableServiceLinks: false
      {{- if .Values.hostNetwork }}
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      {{- end }}
      terminationGracePeriodSeconds: {{ $fleet | ternary 50 40 }}
      securityContext:
        {{- toYaml .Values.podSecurityContext | nindent 8 }}
      {{- range $key := list "imagePullSecrets" "priorityClassName" "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" }}
      {{- with get $.Values $key }}
      {{- dict $key . | toYaml | nindent 6 }}
      {{- end }}
      {{- end }}
      {{- if and $fleet (not .Values.affinity) }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "quorumwatch.selector" . | nindent 20 }}
      {{- end }}
      containers:
        - name: quorumwatch
          image: "{{ $repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}{{ with .Values.image.digest }}@{{ . }}{{ end }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - run
            - --config=/etc/quorumwatch/config/quorumwatch.yaml
            {{- if .Values.reloadOnChange }}
            - --reload-on-change
            {{- end }}
            {{- range .Values.extraArgs }}
            - {{ quote . }}
            {{- end }}
          {{- with concat (include "quorumwatch.namespaceEnv" . | fromYamlArray) (.Values.env | default list) }}
          {{- dict "env" . | toYaml | nindent 10 }}
          {{- end }}
          {{- range $key := list "envFrom" "resources" "securityContext" }}
          {{- with get $.Values $key }}
          {{- dict $key . | toYaml | nindent 10 }}
          {{- end }}
          {{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
          {{- if $fleet }}
          # Keeps the agent responding until every node has removed it from the Services.
          lifecycle:
            preStop:
              exec: {command: [sleep, "10"]}
          {{- end }}
          ports:
            - {name: http, containerPort: 9745}
            {{- $healthPort := include "quorumwatch.healthPort" . }}
            {{- if $healthPort }}
            - {name: health, containerPort: {{ $healthPort }}}
            {{- end }}
            {{- if .Values.guard.enabled }}
            - {name: guard, containerPort: {{ include "quorumwatch.guardPort" . }}}
            {{- end }}
            {{- if $fleet }}
            - {name: membership, containerPort: 5701}
            - {name: event-bus, containerPort: 5801}
            {{- end }}
          # Never probe /health: it fails when a watched cluster does, which is when the agent is needed.
          startupProbe:
            {{- include "quorumwatch.probe" (dict "http" $config.http "healthPort" $healthPort "path" "/livez") | nindent 12 }}
            periodSeconds: 5
            failureThreshold: 60
          livenessProbe:
            {{- include "quorumwatch.probe" (dict "http" $config.http "healthPort" $healthPort "path" "/livez") | nindent 12 }}
            failureThreshold: 6
          readinessProbe:
            {{- include "quorumwatch.probe" (dict "http" $config.http "healthPort" $healthPort "path" "/readyz") | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/quorumwatch/config, readOnly: true}
            - {name: journal, mountPath: /var/lib/quorumwatch}
            - {name: tmp, mountPath: /tmp}
            {{- range $index, $name := .Values.secrets }}
            - {name: secret-{{ $index }}, mountPath: /etc/quorumwatch/secrets/{{ $name }}, readOnly: true}
            {{- end }}
            {{- if and $fleet (not .Values.fleet.insecurePlaintext) }}
            - {name: fleet-tls, mountPath: /etc/quorumwatch/fleet, readOnly: true}
            {{- end }}
            {{- if .Values.guard.enabled }}
            - {name: guard, mountPath: /etc/quorumwatch/guard, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: config
          configMap: {name: {{ include "quorumwatch.name" . | quote }}}
        - name: tmp
          emptyDir: {}
        {{- if not .Values.persistence.enabled }}
        - name: journal
          {{- with .Values.persistence.hostPath }}
          hostPath: {path: {{ quote . }}, type: Directory}
          {{- else }}
          emptyDir: {}
          {{- end }}
        {{- end }}
        {{- range $index, $name := .Values.secrets }}
        - name: secret-{{ $index }}
          secret: {secretName: {{ quote $name }}}
        {{- end }}
        {{- if and $fleet (not .Values.fleet.insecurePlaintext) }}
        - name: fleet-tls
          secret: {secretName: {{ include "quorumwatch.fleetSecret" . | quote }}}
        {{- end }}
        {{- if .Values.guard.enabled }}
        - name: guard
          projected:
            sources:
              - secret: {name: {{ include "quorumwatch.name" . }}-guard}
              {{- with include "quorumwatch.guardTlsSecret" . }}
              - secret: {name: {{ quote . }}}
              {{- end }}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  {{- if .Values.persistence.enabled }}
  volumeClaimTemplates:
    - metadata:
        name: journal
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ quote .Values.persistence.size }}}
  {{- end }}
