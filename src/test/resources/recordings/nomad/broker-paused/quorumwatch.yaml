clusters:
- name: scheduler
  profile: nomad
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {election-timeout: 2s, peer-timeout: 1m}
  thresholds: {}
  members:
  - {name: nomad-1, role: member, metrics: 'http://127.0.0.1:17641/v1/agent/self'}
  - {name: nomad-2, role: member, metrics: 'http://127.0.0.1:17642/v1/agent/self'}
  - {name: nomad-3, role: member, metrics: 'http://127.0.0.1:17643/v1/agent/self'}
