clusters:
- name: store
  profile: etcd
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {election-timeout: 2s}
  thresholds: {}
  members:
  - {name: etcd-1, role: member, metrics: 'http://127.0.0.1:28101/metrics'}
  - {name: etcd-2, role: member, metrics: 'http://127.0.0.1:28102/metrics'}
