clusters:
- name: 002-freeze-follower.kill-leader
  profile: vault
  poll-every: 2s
  scrape-timeout: 1s800ms
  critical: true
  parameters: {election-timeout: 10s}
  thresholds: {}
  members:
  - {name: m0, role: member, metrics: 'http://10.2.0.2:8200/v1/sys/metrics?format=prometheus'}
  - {name: m1, role: member, metrics: 'http://10.2.1.2:8200/v1/sys/metrics?format=prometheus'}
  - {name: m2, role: member, metrics: 'http://10.2.2.2:8200/v1/sys/metrics?format=prometheus'}
