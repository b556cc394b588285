clusters:
  - name: kv
    profile: etcd
    members:
      - {name: m0, metrics: "http://my!host:2379/metrics"}
