clusters:
- name: 003-isolate-follower.kill-leader
  profile: patroni
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {election-timeout: 30s, postgres-database: postgres, postgres-sslmode: prefer}
  thresholds: {}
  members:
  - {name: m0, role: member, metrics: 'http://10.3.0.2:8008/health'}
  - {name: m1, role: member, metrics: 'http://10.3.1.2:8008/health'}
  - {name: m2, role: member, metrics: 'http://10.3.2.2:8008/health'}
