clusters:
- name: coordination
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
  - {name: zk-1, role: member, metrics: 'http://127.0.0.1:17081/commands/srvr'}
  - {name: zk-2, role: member, metrics: 'http://127.0.0.1:17082/commands/srvr'}
  - {name: zk-3, role: member, metrics: 'http://127.0.0.1:17083/commands/srvr'}
