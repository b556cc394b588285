# Watches ZooKeeper, as Bitnami's chart installs it under the release name "zookeeper" in the namespace "zookeeper".
# The AdminServer must be on, and that chart's NetworkPolicy must let the agent reach ports 8080 and 2181.

config:
  # The Prometheus Operator's Alertmanager in the agent's namespace. For other receivers, see src/docs/guide/alerts.md.
  notify:
    # One URL for each replica: POD.alertmanager-operated. kube-prometheus runs three, and its NetworkPolicy must admit the agent.
    alertmanagers:
      - http://alertmanager-main-0.alertmanager-operated:9093
      - http://alertmanager-main-1.alertmanager-operated:9093
      - http://alertmanager-main-2.alertmanager-operated:9093
  clusters:
    - name: coordination
      profile: zookeeper
      discover:
        kubernetes:
          namespace: zookeeper
          selector: {app.kubernetes.io/instance: zookeeper, app.kubernetes.io/component: zookeeper}
          port: 8080
