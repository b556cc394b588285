# Watches an etcd StatefulSet in the namespace "storage". Add --set guard.enabled=true to guard it.

# A Secret in the agent's namespace, with ca.crt, tls.crt and tls.key. Without TLS, remove it and the tls block.
secrets: [etcd-client]

config:
  # The Prometheus Operator's Alertmanager in the agent's namespace. For other receivers, see src/docs/guide/alerts.md.
  notify:
    # One URL for each replica: POD.alertmanager-operated. kube-prometheus runs three, and its NetworkPolicy must admit the agent.
    alertmanagers:
      - http://alertmanager-main-0.alertmanager-operated:9093
      - http://alertmanager-main-1.alertmanager-operated:9093
      - http://alertmanager-main-2.alertmanager-operated:9093
  clusters:
    - name: kv
      profile: etcd
      discover:
        # etcd's certificate must cover POD.SERVICE.storage.svc.cluster.local; otherwise add "host".
        kubernetes: {namespace: storage, selector: app=etcd, port: 2379}
      tls:
        ca-file: /etc/quorumwatch/secrets/etcd-client/ca.crt
        cert-file: /etc/quorumwatch/secrets/etcd-client/tls.crt
        key-file: /etc/quorumwatch/secrets/etcd-client/tls.key
