clusters:
- name: zk
  profile: zookeeper
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {election-timeout: 10s}
  thresholds: {}
  members:
  - {name: z1, role: member, metrics: 'http://127.0.0.1:8080/commands/srvr'}
  - {name: z2, role: member, metrics: 'http://127.0.0.2:8080/commands/srvr'}
  - {name: z3, role: member, metrics: 'http://127.0.0.3:8080/commands/srvr'}
