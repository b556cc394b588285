clusters:
- name: 001-one-way-outbound.kill-follower
  profile: etcd
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {election-timeout: 2s}
  thresholds: {}
  members:
  - {name: m0, role: member, metrics: 'http://10.1.0.2:2379/metrics'}
  - {name: m1, role: member, metrics: 'http://10.1.1.2:2379/metrics'}
  - {name: m2, role: member, metrics: 'http://10.1.2.2:2379/metrics'}
