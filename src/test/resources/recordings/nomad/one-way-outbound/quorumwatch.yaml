clusters:
- name: 012-one-way-outbound
  profile: nomad
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  probe-every: 10s
  reconnect-every: 30s
  not-ready-on-page: false
  write-check: {every: 10s}
  parameters: {election-timeout: 2s, peer-timeout: 1m}
  thresholds: {}
  members:
  - {name: m0, role: member, metrics: 'https://10.12.0.2:4646/v1/agent/self'}
  - {name: m1, role: member, metrics: 'https://10.12.1.2:4646/v1/agent/self'}
  - {name: m2, role: member, metrics: 'https://10.12.2.2:4646/v1/agent/self'}
