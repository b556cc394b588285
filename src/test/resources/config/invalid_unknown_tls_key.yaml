clusters:
  - name: kv
    profile: etcd
    members:
      - {name: m0, metrics: "https://127.0.0.1:2379"}
    tls: {caFile: ca.pem}
