clusters:
- name: 001-flapping-host
  profile: consul
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  probe-every: 10s
  reconnect-every: 30s
  not-ready-on-page: false
  write-check: {every: 10s}
  parameters: {election-timeout: 10s}
  thresholds: {}
  members:
  - {name: m0, role: member, metrics: 'https://10.1.0.2:8500/v1/agent/self'}
  - {name: m1, role: member, metrics: 'https://10.1.1.2:8500/v1/agent/self'}
  - {name: m2, role: member, metrics: 'https://10.1.2.2:8500/v1/agent/self'}
