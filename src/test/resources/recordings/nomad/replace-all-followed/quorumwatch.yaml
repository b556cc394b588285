clusters:
- name: replace-all-followed
  profile: nomad
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {election-timeout: 2s, peer-timeout: 1m}
  thresholds: {}
  members:
  - {name: '10.2.0.2:4646', role: member, metrics: 'http://10.2.0.2:4646/v1/agent/self'}
