clusters:
  - name: kv
    profile: etcd
    write-check: 30s
    members: [{name: a, metrics: "http://a:2379"}]
