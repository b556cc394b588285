clusters:
- name: c
  profile: vault
  poll-every: 2s
  scrape-timeout: 1s800ms
  critical: true
  parameters: {election-timeout: 10s}
  thresholds: {}
  members:
  - {name: m1, role: member, metrics: 'http://10.77.0.1:8200/v1/sys/metrics?format=prometheus'}
  - {name: m2, role: member, metrics: 'http://10.77.0.2:8200/v1/sys/metrics?format=prometheus'}
  - {name: m3, role: member, metrics: 'http://10.77.0.3:8200/v1/sys/metrics?format=prometheus'}
