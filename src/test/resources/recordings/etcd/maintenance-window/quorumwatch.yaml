clusters:
- name: kv
  profile: etcd
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {election-timeout: 2s}
  thresholds: {}
  members:
  - {name: m1, role: member, metrics: 'http://127.0.0.11:2379/metrics'}
  - {name: m2, role: member, metrics: 'http://127.0.0.12:2379/metrics'}
  - {name: m3, role: member, metrics: 'http://127.0.0.13:2379/metrics'}
maintenance:
- clusters: [kv]
  members: [m3]
  until: '2026-12-31T10:36:16Z'
  outage: false
  reason: new disk
