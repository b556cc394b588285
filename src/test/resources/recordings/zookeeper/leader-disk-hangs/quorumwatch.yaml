clusters:
- name: c
  profile: zookeeper
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  probe-every: 10s
  reconnect-every: 30s
  not-ready-on-page: false
  write-check: {every: 10s}
  parameters: {election-timeout: 10s}
  thresholds: {}
  members:
  - {name: z1, role: member, metrics: 'http://127.63.5.1:8080/commands/srvr'}
  - {name: z2, role: member, metrics: 'http://127.63.5.2:8080/commands/srvr'}
  - {name: z3, role: member, metrics: 'http://127.63.5.3:8080/commands/srvr'}
