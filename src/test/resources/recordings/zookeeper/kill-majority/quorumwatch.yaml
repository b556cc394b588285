clusters:
- name: 005-kill-majority
  profile: zookeeper
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {election-timeout: 10s}
  thresholds: {}
  members:
  - {name: m0, role: member, metrics: 'http://10.5.0.2:8080/commands/zabstate'}
  - {name: m1, role: member, metrics: 'http://10.5.1.2:8080/commands/zabstate'}
  - {name: m2, role: member, metrics: 'http://10.5.2.2:8080/commands/zabstate'}
