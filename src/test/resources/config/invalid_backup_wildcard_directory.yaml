clusters:
  - name: kv
    profile: etcd
    backup: {max-age: 26h, files: /backup/**/kv.db}
    members: [{name: a, metrics: "http://a:2379"}]
