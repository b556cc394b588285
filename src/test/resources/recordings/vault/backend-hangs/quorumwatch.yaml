clusters:
- name: c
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
  - {name: v1, role: member, metrics: 'http://127.63.3.1:8200/v1/sys/metrics?format=prometheus'}
  - {name: v2, role: member, metrics: 'http://127.63.3.2:8200/v1/sys/metrics?format=prometheus'}
  - {name: v3, role: member, metrics: 'http://127.63.3.3:8200/v1/sys/metrics?format=prometheus'}
