clusters:
- name: 004-kill-leader
  profile: zookeeper
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {election-timeout: 10s}
  thresholds: {}
  members:
  - {name: m0, role: member, metrics: 'http://10.4.0.2:8080/commands/zabstate'}
  - {name: m1, role: member, metrics: 'http://10.4.1.2:8080/commands/zabstate'}
  - {name: m2, role: member, metrics: 'http://10.4.2.2:8080/commands/zabstate'}
