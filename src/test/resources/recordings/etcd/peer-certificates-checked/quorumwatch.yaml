clusters:
- name: kv
  profile: etcd
  poll-every: 2s
  scrape-timeout: 1s800ms
  critical: true
  parameters: {election-timeout: 2s}
  thresholds: {}
  members:
  - {name: m0, role: member, metrics: 'http://127.0.0.1:53563/metrics'}
  - {name: m1, role: member, metrics: 'http://127.0.0.1:48667/metrics'}
  - {name: m2, role: member, metrics: 'http://127.0.0.1:40087/metrics'}
