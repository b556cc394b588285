clusters:
- name: vault
  profile: vault
  poll-every: 2s
  scrape-timeout: 1s800ms
  critical: true
  parameters: {election-timeout: 10s}
  thresholds: {}
  members:
  - {name: v1, role: member, metrics: 'http://127.0.0.1:24210/v1/sys/metrics?format=prometheus'}
  - {name: v2, role: member, metrics: 'http://127.0.0.1:24220/v1/sys/metrics?format=prometheus'}
  - {name: v3, role: member, metrics: 'http://127.0.0.1:24230/v1/sys/metrics?format=prometheus'}
