clusters:
  - name: acme
    profile: etcd
    members:
      - name: m0
        metrics: http://10.0.0.1:9090/metrics
        host: db-1:2379
