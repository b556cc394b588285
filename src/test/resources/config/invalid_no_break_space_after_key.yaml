notify:
  labels:
    site: main
clusters:
  - name: kv
    profile: etcd
    members:
      - {name: m0, metrics: "http://127.0.0.1:2379"}
