clusters:
- name: replace-all-followed
  profile: etcd
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {election-timeout: 2s}
  thresholds: {}
  members:
  - {name: '10.2.0.2:2379', role: member, metrics: 'http://10.2.0.2:2379/metrics'}
