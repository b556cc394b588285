image: {repository: localhost/quorumwatch}
config:
  clusters:
    - name: kv
      profile: etcd
      # Helm reads "off" as a boolean and every number as a float.
      probe-every: off
      thresholds: {leader-churn: off, raft-lag-entries: 1000000}
      members: [{name: m0, metrics: "http://127.0.0.1:2379"}]
