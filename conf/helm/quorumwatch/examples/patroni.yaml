# Watches the cluster "orders" of Zalando's Postgres Operator in the namespace "databases".
# Patroni has no fixed member list, so a pod that is deleted and not replaced is no longer watched.

config:
  # The Prometheus Operator's Alertmanager in the agent's namespace. For other receivers, see src/docs/guide/alerts.md.
  notify:
    # One URL for each replica: POD.alertmanager-operated. kube-prometheus runs three, and its NetworkPolicy must admit the agent.
    alertmanagers:
      - http://alertmanager-main-0.alertmanager-operated:9093
      - http://alertmanager-main-1.alertmanager-operated:9093
      - http://alertmanager-main-2.alertmanager-operated:9093
  clusters:
    - name: orders
      profile: patroni
      discover:
        kubernetes:
          namespace: databases
          selector: {application: spilo, cluster-name: orders}
          port: 8008
