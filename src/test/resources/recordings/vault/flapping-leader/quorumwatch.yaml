clusters:
- name: 007-flapping-leader
  profile: vault
  poll-every: 2s
  scrape-timeout: 1s800ms
  critical: true
  probe-every: 10s
  reconnect-every: 30s
  not-ready-on-page: false
  write-check: {every: 10s}
  parameters: {election-timeout: 10s}
  thresholds: {}
  members:
  - {name: m0, role: member, metrics: 'https://10.7.0.2:8200/v1/sys/metrics?format=prometheus'}
  - {name: m1, role: member, metrics: 'https://10.7.1.2:8200/v1/sys/metrics?format=prometheus'}
  - {name: m2, role: member, metrics: 'https://10.7.2.2:8200/v1/sys/metrics?format=prometheus'}
