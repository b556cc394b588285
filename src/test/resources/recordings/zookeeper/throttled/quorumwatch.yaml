clusters:
- name: 005-throttled
  profile: zookeeper
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  probe-every: 10s
  reconnect-every: 30s
  not-ready-on-page: false
  write-check: {every: 10s}
  parameters: {election-timeout: 10s, secure-client-port: 2181}
  thresholds: {}
  members:
  - {name: m0, role: member, metrics: 'https://10.5.0.2:8080/commands/srvr'}
  - {name: m1, role: member, metrics: 'https://10.5.1.2:8080/commands/srvr'}
  - {name: m2, role: member, metrics: 'https://10.5.2.2:8080/commands/srvr'}
