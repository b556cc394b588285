image:
  # Required. Build conf/Containerfile and push it to your registry.
  repository: ""
  # Default: the chart's appVersion.
  tag: ""
  # Pins the image, as sha256:HEX.
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# Required. The agent's configuration, as a mapping or with --set-file config=quorumwatch.yaml. Helm checks the keys of a mapping.
# The chart sets http.listen, agent.journal-directory, fleet and guard. It is stored in a ConfigMap, so keep secrets out of it.
config:

# Gives the agent's notifications the label "namespace", with the release's namespace. It is not part of the dedup_key.
# Default: true for a new release, and as before in an upgrade. Tools that render the chart without a cluster always get true.
namespaceLabel:

# More files beside the configuration, such as profiles or file_sd targets, by file name.
files: {}

# Names of existing Secrets. Each is mounted at /etc/quorumwatch/secrets/NAME.
secrets: []

# Environment variables, for ${VAR} in the configuration or QUORUMWATCH_JAVA_OPTIONS.
env: []
envFrom: []

# More options for "quorumwatch run".
extraArgs: []

# Apply changes to the configuration and its files without a restart. With false, a changed configuration replaces the pods.
reloadOnChange: true

fleet:
  # Default: true if the guard enforces.
  enabled:
  # Number of pods.
  agents: 3
  # Agents that watch each cluster.
  replicas: 2
  # An existing Secret with ca.crt, tls.crt and tls.key for mutual TLS. By default the chart generates one for ten years, and keeps it
  # across upgrades. Tools that render the chart without a cluster would replace it each time, so they need this value.
  tlsSecret: ""
  insecurePlaintext: false
  # CIDR ranges beside the agents that may connect to the fleet's ports, such as those of subscribers.
  allow: []

# Completes the DNS names of a fleet's agents and of discovered pods.
clusterDomain: cluster.local

# Creates a service account that may list and watch pods in each namespace that config names under discover.kubernetes.
rbac:
  create: true
  # With create: false, an existing service account.
  serviceAccountName: ""

# A validating admission webhook that refuses to delete or evict a discovered pod while that is unsafe.
guard:
  enabled: false
  # With warn, every request is allowed, and what would be refused is reported.
  mode: enforce
  # Names of the clusters to guard. Default: all that have discover.kubernetes without a kubeconfig.
  clusters: []
  # How long a deleted pod may take to serve again before its absence is notified.
  reserveFor: 10m
  # What the API server does when no agent responds. Default: from Kubernetes 1.28 it holds a StatefulSet's rollout, and allows the rest.
  # Ignore allows everything. Fail also holds drains and operators, but blocks all evictions in the guarded namespaces, so use it with a fleet.
  failurePolicy: ""
  timeoutSeconds: 15
  # The port on the agents' pods. The control plane of a private GKE cluster reaches 10250, but not the default.
  port: 9746
  # An existing Secret with tls.crt and tls.key for the name of the guard's Service, such as quorumwatch-guard.monitoring.svc.
  tlsSecret: ""
  # Its CA in PEM format. Default: ca.crt of that Secret, which helm template and Argo CD cannot read.
  caBundle: ""
  # By default the chart generates a certificate for ten years and a token, and keeps both across upgrades.
  certManager:
    enabled: false
    # Default: a self-signed Issuer, for ten years. Another issuer must keep its CA when it renews the certificate.
    issuerRef: {}
  # A fixed token, for tools that render the chart without a cluster. Lower-case letters and digits.
  token: ""
  # A file in one of the secrets. If set, the API server must also present a client certificate that this CA has signed.
  clientCaFile: ""

# One journal volume per pod. With false, incidents and checkpoints are lost with the pod. Cannot be changed by an upgrade.
persistence:
  enabled: true
  size: 1Gi
  # Default: the cluster's default class.
  storageClass: ""
  # With enabled: false, a directory on each node that keeps the journal. User 65534 must own it.
  hostPath: ""

# Moves the agent's probes to a port that needs no password, and stays out of the Service. The chart then sets http.health-listen.
healthPort:
  enabled: false
  port: 9747

service:
  type: ClusterIP
  port: 9745
  annotations: {}

# Publishes the web UI and the API, and makes alerts link to them. They have no login unless you set config.http.web-config-file or
# the ingress controller adds one. Allow the controller in networkPolicy.httpFrom.
ingress:
  enabled: false
  host: ""
  className: ""
  annotations: {}
  # An existing Secret with the certificate for the host.
  tlsSecret: ""

# Use the node's network, for members that pods cannot reach. The namespace must allow privileged pods, a NetworkPolicy usually does not
# apply, and the agent is named after its node.
hostNetwork: false
# With hostNetwork, port 9745 stays on loopback and the probes use healthPort. This value opens it on the node's addresses, as do
# serviceMonitor, ingress, config.http.web-config-file and a service.type other than ClusterIP.
exposeHttpOnHost: false

networkPolicy:
  enabled: true
  # Peers that may use the HTTP port; an empty list allows none. Add Prometheus if it runs in another namespace.
  httpFrom:
    - podSelector: {}
  # Egress rules for members, receivers and the API server; DNS and fleet traffic are added. An empty list leaves egress unrestricted.
  egress: []

serviceMonitor:
  enabled: false
  labels: {}
  # Fields of the endpoint, such as scheme, tlsConfig and basicAuth.
  endpoint:
    interval: 10s

prometheusRule:
  enabled: false
  labels: {}
  # Output of "quorumwatch generate rules --config FILE", with --set-file. Default: the rules for the configured profiles,
  # whose warnings do not wait for an absence-grace.
  rules: ""
  # Whether the default rules are the compact ones, which fire only while no agent delivers its alerts to Alertmanager.
  # Default: true if config has notify.alertmanagers.
  compact: null
  # Built-in profiles that only other releases watch, because the rules cover every agent that Prometheus scrapes.
  extraProfiles: []

# A ConfigMap with the dashboard, for Grafana's sidecar. It covers every agent, so enable it in only one release.
dashboard:
  enabled: false
  # Default: the release's namespace.
  namespace: ""
  # What the sidecar selects. Default: grafana_dashboard: "1".
  labels: {}
  # For example, the sidecar's folder annotation.
  annotations: {}
  # Output of "quorumwatch generate dashboards --config FILE", with --set-file. Default: the dashboard for all built-in profiles.
  json: ""

# The heap grows to 60% of the memory limit. There is no CPU limit, because throttling delays scrapes.
resources:
  requests: {cpu: 100m, memory: 384Mi}
  limits: {memory: 1Gi}

podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65534
  runAsGroup: 65534
  fsGroup: 65534
  seccompProfile: {type: RuntimeDefault}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}

fullnameOverride: ""
podLabels: {}
podAnnotations: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
# Default for a fleet: prefer different nodes.
affinity: {}
topologySpreadConstraints: []
extraVolumes: []
extraVolumeMounts: []
