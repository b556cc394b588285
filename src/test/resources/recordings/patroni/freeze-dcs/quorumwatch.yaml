clusters:
- name: 010-freeze-dcs
  profile: patroni
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {election-timeout: 30s}
  thresholds: {}
  members:
  - {name: m0, role: member, metrics: 'http://10.10.0.2:8008/health'}
  - {name: m1, role: member, metrics: 'http://10.10.1.2:8008/health'}
  - {name: m2, role: member, metrics: 'http://10.10.2.2:8008/health'}
