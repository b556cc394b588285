clusters:
- name: 007-isolate-follower
  profile: consul
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {election-timeout: 10s}
  thresholds: {}
  members:
  - {name: m0, role: member, metrics: 'http://10.7.0.2:8500/v1/agent/self'}
  - {name: m1, role: member, metrics: 'http://10.7.1.2:8500/v1/agent/self'}
  - {name: m2, role: member, metrics: 'http://10.7.2.2:8500/v1/agent/self'}
