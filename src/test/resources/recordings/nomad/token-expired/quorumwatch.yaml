clusters:
- name: scheduler
  profile: nomad
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {election-timeout: 2s, peer-timeout: 1m}
  thresholds: {}
  members:
  - {name: nomad-1, role: member, metrics: 'https://10.77.0.1:4646/v1/agent/self'}
  - {name: nomad-2, role: member, metrics: 'https://10.77.0.2:4646/v1/agent/self'}
  - {name: nomad-3, role: member, metrics: 'https://10.77.0.3:4646/v1/agent/self'}
