apiVersion: v1
kind: Service
metadata:
  {{- include "quorumwatch.metadata" . | nindent 2 }}
    app.kubernetes.io/component: http
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "quorumwatch.selector" . | nindent 4 }}
  ports:
    - {name: http, port: {{ .Values.service.port }}, targetPort: http}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "quorumwatch.name" . }}-headless
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "quorumwatch.labels" . | nindent 4 }}
spec:
  clusterIP: None
  # Agents must find each other before they are ready.
  publishNotReadyAddresses: true
  selector:
    {{- include "quorumwatch.selector" . | nindent 4 }}
  ports:
    - {name: http, port: 9745}
    {{- if include "quorumwatch.hasFleet" . }}
    - {name: membership, port: 5701}
    - {name: event-bus, port: 5801}
    {{- end }}
