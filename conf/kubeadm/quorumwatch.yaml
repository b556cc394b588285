# Configuration of the etcd sidecar, the same on every control plane node. Replace the addresses with your own.
agent:
  journal-directory: /var/lib/quorumwatch/journal

# The pod uses the node's network. Set web-config-file before you listen on another address.
http:
  listen: 127.0.0.1:9745

# Use an Alertmanager that does not depend on this control plane. It deduplicates the sidecars' alerts.
notify:
  alertmanagers: ["http://192.0.2.9:9093"]

clusters:
  - name: control-plane
    profile: etcd
    tls: {ca-file: ca.crt, cert-file: healthcheck-client.crt, key-file: healthcheck-client.key}
    members:
      - {name: cp-1, metrics: "https://192.0.2.11:2379"}
      - {name: cp-2, metrics: "https://192.0.2.12:2379"}
      - {name: cp-3, metrics: "https://192.0.2.13:2379"}
