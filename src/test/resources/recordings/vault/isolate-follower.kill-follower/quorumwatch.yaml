clusters:
- name: 006-isolate-follower.kill-follower
  profile: vault
  poll-every: 2s
  scrape-timeout: 1s800ms
  critical: true
  parameters: {election-timeout: 10s}
  thresholds: {}
  members:
  - {name: m0, role: member, metrics: 'http://10.6.0.2:8200/v1/sys/metrics?format=prometheus'}
  - {name: m1, role: member, metrics: 'http://10.6.1.2:8200/v1/sys/metrics?format=prometheus'}
  - {name: m2, role: member, metrics: 'http://10.6.2.2:8200/v1/sys/metrics?format=prometheus'}
