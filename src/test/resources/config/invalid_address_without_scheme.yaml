clusters:
  - name: kv
    profile: etcd
    members:
      - {name: m0, metrics: "127.0.0.1"}
