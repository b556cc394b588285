clusters:
  - name: kv
    profile: etcd
    members: [{name: a, metrics: "http://a:2379"}]
