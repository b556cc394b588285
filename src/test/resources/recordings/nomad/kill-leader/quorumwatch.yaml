clusters:
- name: 004-kill-leader
  profile: nomad
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {election-timeout: 2s, peer-timeout: 1m}
  thresholds: {}
  members:
  - {name: m0, role: member, metrics: 'http://10.4.0.2:4646/v1/agent/self'}
  - {name: m1, role: member, metrics: 'http://10.4.1.2:4646/v1/agent/self'}
  - {name: m2, role: member, metrics: 'http://10.4.2.2:4646/v1/agent/self'}
