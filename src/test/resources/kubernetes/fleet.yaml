image: {repository: localhost/quorumwatch}
config:
  http: {web-config-file: /etc/quorumwatch/secrets/web/web.yaml}
  profile-files: [custom.yaml]
  clusters:
    - name: kv
      profile: custom
      tls: {ca-file: /etc/quorumwatch/secrets/etcd.client/ca.crt}
      members: [{name: m0, metrics: "https://127.0.0.1:2379"}]
files:
  custom.yaml: |
    extends: etcd
secrets: [web, etcd.client]
env: [{name: QUORUMWATCH_JAVA_OPTIONS, value: -Xmx300m}]
envFrom: [{secretRef: {name: tokens}}]
fleet: {enabled: true, tlsSecret: fleet-tls}
networkPolicy:
  egress: [{ports: [{port: 2379}]}]
service: {port: 80, annotations: {team: storage}}
serviceMonitor: {enabled: true, labels: {release: prometheus}, endpoint: {scheme: https}}
prometheusRule: {enabled: true, labels: {release: prometheus}}
imagePullSecrets: [{name: registry}]
podLabels: {team: storage}
podAnnotations: {team: storage}
nodeSelector: {pool: monitoring}
tolerations: [{operator: Exists}]
extraVolumes: [{name: scratch, emptyDir: {}}]
extraVolumeMounts: [{name: scratch, mountPath: /scratch}]
